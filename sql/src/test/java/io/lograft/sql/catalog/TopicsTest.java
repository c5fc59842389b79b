package io.lograft.sql.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

class TopicsTest {
    @Test
    void aLookupIsRepeatedUntilItsBrokerKnowsTheTopic() {
        AtomicInteger attempts = new AtomicInteger();

        int result = Topics.onceKnown(() -> {
            if (attempts.incrementAndGet() < 3) {
                throw new UnknownTopicOrPartitionException("not yet");
            }
            return attempts.get();
        });

        assertEquals(3, result);
    }
}
