package io.lograft.torture.queue;

import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_REJECT;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_RELEASE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.proto.QueueDecision;
import io.lograft.proto.batch.DeadLetterHeaders;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.torture.queue.QueueHistory.Job;
import io.lograft.torture.queue.QueueHistory.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class QueueHistoryTest {
    private static final Place FIRST = new Place(0, 0);
    private static final Place SECOND = new Place(0, 1);
    private final QueueHistory history = new QueueHistory();
    private boolean limited = true;

    private String verdict(Place... dead) {
        return history.check(List.of(new Job(FIRST, "k"), new Job(SECOND, "k")), Set.of(dead), limited)
                .map(QueueHistory.Violation::invariant)
                .orElse("");
    }

    private void accept(Place place) {
        history.onDelivery(place);
        history.onDecision(place, true).run();
    }

    @Test
    void aRecordMustBeAcceptedOrDead() {
        accept(FIRST);
        assertEquals("AtLeastOnce", verdict());
        history.onDelivery(SECOND);
        assertEquals("", verdict(SECOND));
    }

    @Test
    void aRecordDiesOnlyIfItIsRejectedOrTriedUnderALimit() {
        accept(FIRST);
        assertEquals("DeadOnRequest", verdict(SECOND));
        history.onDelivery(SECOND);
        limited = false;
        assertEquals("DeadOnRequest", verdict(SECOND));
        history.onDecision(SECOND, false);
        assertEquals("", verdict(SECOND));
    }

    @Test
    void onlyAnUnconfirmedAcceptMayBeRepeated() {
        history.onDecision(FIRST, true);
        accept(FIRST);
        accept(SECOND);
        assertEquals("", verdict());
        assertEquals("NoneReturns", verdict(SECOND));
        accept(SECOND);
        assertEquals("NoneReturns", verdict());
    }

    @Test
    void aRecordWaitsForItsPredecessor() {
        accept(SECOND);
        accept(FIRST);
        assertEquals("KeyOrder", verdict());
    }

    @Test
    void aLaterAttemptMustNotComeBeforeTheEndOfAConfirmedDelay() {
        accept(FIRST);
        history.onDecision(SECOND, 1, new QueueDecision(QUEUE_OUTCOME_RELEASE, OptionalLong.of(1), "", 0))
                .run();
        history.onDelivery(SECOND, 1);
        assertEquals("", verdict(SECOND));
        history.onDelivery(SECOND, 2);
        assertEquals("NotEarly", verdict(SECOND));
    }

    @Test
    void aDeadLetterHasTheReasonOfTheConfirmedReject() {
        List<RecordHeader> letter = new ArrayList<>(List.of(
                new RecordHeader(DeadLetterHeaders.PARTITION, "0".getBytes(UTF_8)),
                new RecordHeader(DeadLetterHeaders.OFFSET, "0".getBytes(UTF_8))));
        history.onDecision(FIRST, 1, new QueueDecision(QUEUE_OUTCOME_REJECT, OptionalLong.empty(), "bad", 0))
                .run();
        assertEquals("ReasonsArrive", history.checkLetter(letter).orElseThrow().invariant());
        letter.add(new RecordHeader(DeadLetterHeaders.REASON, "bad".getBytes(UTF_8)));
        assertEquals(Optional.empty(), history.checkLetter(letter));
    }
}
