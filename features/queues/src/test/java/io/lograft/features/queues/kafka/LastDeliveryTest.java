package io.lograft.features.queues.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.features.queues.delivery.Fetched;
import io.lograft.features.queues.window.Taken;
import java.util.List;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LastDeliveryTest {
    private static final TopicIdPartition FIRST = new TopicIdPartition(new TopicId(1, 2), 0);
    private static final TopicIdPartition SECOND = new TopicIdPartition(new TopicId(1, 2), 1);

    private final LastDelivery last = new LastDelivery();

    @ParameterizedTest
    @CsvSource({"500, 0, 5", "500, 40, 40", "500, 9000, 500", "0, 40, 0"})
    void theWaitGrowsWithTheAgeOfTheRecords(long requestedMs, long ageMs, long waitMs) {
        last.onFetched(List.of(offsets7And8(FIRST)), 1_000);
        last.onFetched(List.of(), 1_000 + ageMs);

        assertEquals(waitMs, last.waitMs(requestedMs, 1_000 + ageMs));
    }

    @Test
    void theWholeWaitAppliesOnceEveryPartitionIsAcknowledged() {
        last.onFetched(List.of(offsets7And8(FIRST), offsets7And8(SECOND)), 0);
        acknowledge(FIRST, 8, AcknowledgeType.ACCEPT);
        acknowledge(SECOND, 7, AcknowledgeType.ACCEPT);
        acknowledge(SECOND, 9, AcknowledgeType.ACCEPT);
        acknowledge(SECOND, 8, AcknowledgeType.RENEW);
        assertEquals(5, last.waitMs(500, 0));

        acknowledge(SECOND, 8, AcknowledgeType.ACCEPT);
        assertEquals(500, last.waitMs(500, 0));
    }

    @Test
    void aLostAcknowledgementIsForgottenWithTheNextRecords() {
        last.onFetched(List.of(offsets7And8(FIRST)), 0);
        last.onFetched(List.of(offsets7And8(SECOND)), 0);
        acknowledge(SECOND, 8, AcknowledgeType.ACCEPT);

        assertEquals(500, last.waitMs(500, 0));
    }

    private void acknowledge(TopicIdPartition id, long offset, AcknowledgeType type) {
        SentAcknowledgements sent = new SentAcknowledgements(id, true);
        sent.add(offset, offset, List.of(type.id));
        last.onAcknowledged(sent);
    }

    private static Fetched.Part offsets7And8(TopicIdPartition id) {
        return new Fetched.Part(
                id, List.of(), List.of(new Taken.Delivery(7, 1, false), new Taken.Delivery(8, 1, false)), 30_000);
    }
}
