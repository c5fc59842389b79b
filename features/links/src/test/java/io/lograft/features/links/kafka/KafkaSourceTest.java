package io.lograft.features.links.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Address;
import io.lograft.base.TopicPartition;
import io.lograft.features.links.copy.Source;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartition;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
final class KafkaSourceTest {
    private static final Address BROKER = new Address("source", 9092);
    private static final Set<TopicPartition> ASKED = Set.of(new TopicPartition("orders", 0));

    /** Gives this offset and error for the first partition of the first topic that a request names. */
    private record Coordinator(long offset, Errors error) implements Wire {
        @Override
        public CompletableFuture<ApiMessage> send(
                Address broker, ApiMessage request, int oldestVersion, int newestVersion, boolean waits) {
            if (request instanceof OffsetFetchRequestData fetch) {
                var partition = new OffsetFetchResponsePartition()
                        .setCommittedOffset(offset)
                        .setErrorCode(error.code());
                var topic = new OffsetFetchResponseTopic()
                        .setName(fetch.topics().get(0).name())
                        .setPartitions(List.of(partition));
                return CompletableFuture.completedFuture(new OffsetFetchResponseData().setTopics(List.of(topic)));
            }
            var wanted =
                    ((DescribeShareGroupOffsetsRequestData) request).groups().get(0);
            var partition = new DescribeShareGroupOffsetsResponsePartition()
                    .setStartOffset(offset)
                    .setErrorCode(error.code());
            var topic = new DescribeShareGroupOffsetsResponseTopic()
                    .setTopicName(wanted.topics().get(0).topicName())
                    .setPartitions(List.of(partition));
            var group = new DescribeShareGroupOffsetsResponseGroup().setTopics(List.of(topic));
            return CompletableFuture.completedFuture(
                    new DescribeShareGroupOffsetsResponseData().setGroups(List.of(group)));
        }

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @ValueSource(strings = {"consumer", "share"})
    void aRefusedPartitionIsNotOneWithoutAnOffset(String type) {
        assertEquals(ASKED, withoutOffset(type, -1, Errors.NONE));
        assertEquals(Set.of(), withoutOffset(type, 0, Errors.NONE));
        String refusal = assertThrows(
                        CompletionException.class, () -> withoutOffset(type, -1, Errors.TOPIC_AUTHORIZATION_FAILED))
                .toString();
        assertTrue(refusal.contains("TOPIC_AUTHORIZATION_FAILED"), refusal);
    }

    private static Set<TopicPartition> withoutOffset(String type, long offset, Errors error) {
        try (Source source = new KafkaSource(new Coordinator(offset, error), List.of(BROKER))) {
            return source.withoutOffset(new Source.Group("readers", type, BROKER), ASKED)
                    .join();
        }
    }
}
