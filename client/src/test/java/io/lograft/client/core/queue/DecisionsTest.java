package io.lograft.client.core.queue;

import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_ACCEPT;
import static io.lograft.proto.v1.QueueOutcome.QUEUE_OUTCOME_RELEASE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.proto.QueueDecision;
import java.util.List;
import org.junit.jupiter.api.Test;

class DecisionsTest {
    private final Decisions decisions = new Decisions(1, 0);

    private List<String> ranges() {
        return decisions.message().getRangesList().stream()
                .map(range -> range.getOffset() + "+" + range.getLength())
                .toList();
    }

    @Test
    void aGapAnotherCountOrAnotherOutcomeStartsARange() {
        decisions.add(4, 1, QueueDecision.of(QUEUE_OUTCOME_ACCEPT), result -> {});
        decisions.add(5, 1, QueueDecision.of(QUEUE_OUTCOME_ACCEPT), result -> {});
        decisions.add(7, 1, QueueDecision.of(QUEUE_OUTCOME_ACCEPT), result -> {});
        decisions.add(8, 2, QueueDecision.of(QUEUE_OUTCOME_ACCEPT), result -> {});
        decisions.add(9, 2, QueueDecision.of(QUEUE_OUTCOME_RELEASE), result -> {});
        assertEquals(List.of("4+2", "7+1", "8+1", "9+1"), ranges());
        assertEquals(5, decisions.receivers().size());
    }

    @Test
    void aRangeDoesNotOverflow() {
        decisions.add(Long.MAX_VALUE, 1, QueueDecision.of(QUEUE_OUTCOME_ACCEPT), result -> {});
        decisions.add(Long.MIN_VALUE, 1, QueueDecision.of(QUEUE_OUTCOME_ACCEPT), result -> {});
        assertEquals(List.of(Long.MAX_VALUE + "+1", Long.MIN_VALUE + "+1"), ranges());
    }
}
