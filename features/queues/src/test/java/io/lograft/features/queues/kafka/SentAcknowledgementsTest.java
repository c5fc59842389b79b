package io.lograft.features.queues.kafka;

import static io.lograft.base.sim.Refusals.assertMentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SentAcknowledgementsTest {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new TopicId(1, 1), 0);

    /** Each digit is one of Kafka's types: gap, accept, release, reject and renew. */
    private static List<Byte> types(String digits) {
        return digits.chars().mapToObj(digit -> (byte) (digit - '0')).toList();
    }

    @Test
    void everyTypeButRenewEndsALock() {
        SentAcknowledgements sent = new SentAcknowledgements(PARTITION, true);
        sent.add(1, 6, types("014423"));
        sent.add(8, 10, types("1"));
        sent.add(11, 12, types("4"));
        assertEquals(Errors.NONE, sent.error);
        assertEquals(
                List.of(1L, 2L, 5L, 6L, 8L, 9L, 10L),
                LongStream.range(0, 14).filter(sent::decide).boxed().toList());
    }

    @ParameterizedTest
    @CsvSource({"7,6,1", "5,6,1", "0,1,1", "6,8,11", "6,6,''", "6,6,5", "6,6,/", "6,6,4", "6,9223372036854775807,11"})
    void anInvalidBatchRefusesAllAcknowledgementsOfItsPartition(long first, long last, String types) {
        SentAcknowledgements sent = new SentAcknowledgements(PARTITION, false);
        sent.add(4, 5, types("1"));
        sent.add(first, last, types(types));
        sent.add(20, 20, types("1"));
        assertEquals(Errors.INVALID_REQUEST, sent.error);
        assertMentions("offsets " + first + " to " + last, sent.message);
        assertTrue(sent.submit(null, null, null).isDone(), "nothing reaches the session");
    }
}
