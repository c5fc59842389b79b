package io.lograft.kafka.fetch;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.memory.InFlightBudget;
import io.lograft.broker.memory.NodeMemory;
import org.junit.jupiter.api.Test;

class RedirectsTest {
    private static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 1), 0);

    private final InFlightBudget memory = new NodeMemory(1 << 20, 1 << 20, 1 << 20, 1 << 20).connections();
    private final Redirects redirects = new Redirects(memory);

    private boolean redirect(long offset, long nowMs) {
        boolean allowed = redirects.allows(ID, offset, nowMs);
        if (allowed) {
            redirects.onRedirected(ID, offset, nowMs);
        }
        return allowed;
    }

    @Test
    void aConsumerThatCannotReadAtTheFollowerStaysTwiceAsLongEachTime() {
        assertTrue(redirect(5, 0));
        assertFalse(redirect(5, 30_000));
        assertFalse(redirect(7, 30_999));
        assertTrue(redirect(9, 31_000));
        assertFalse(redirect(9, 31_010));
        assertFalse(redirect(12, 33_009));
        assertTrue(redirect(12, 33_010));
    }

    @Test
    void aConsumerThatHasReadThereOrIdledThereIsSentBackAtOnce() {
        assertTrue(redirect(5, 0));
        assertTrue(redirect(6, 10));
        assertTrue(redirect(6, 300_000));
    }

    @Test
    void withoutMemoryTheLeaderServesUntilOldEntriesExpire() {
        assertTrue(memory.tryTake((1 << 20) - 128));
        assertTrue(redirect(5, 0));
        assertFalse(redirects.allows(new TopicIdPartition(ID.topicId(), 1), 0, 0));
        assertTrue(redirects.allows(new TopicIdPartition(ID.topicId(), 1), 0, 300_001));
        redirects.close();
        assertTrue(memory.tryTake(128));
    }
}
