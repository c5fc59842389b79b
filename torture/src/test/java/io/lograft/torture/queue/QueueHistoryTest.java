package io.lograft.torture.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.torture.queue.QueueHistory.Job;
import io.lograft.torture.queue.QueueHistory.Place;
import java.util.List;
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
}
