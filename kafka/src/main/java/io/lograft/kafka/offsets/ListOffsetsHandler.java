package io.lograft.kafka.offsets;

import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.PartitionErrors;
import io.lograft.kafka.request.TopicRef;
import io.lograft.proto.v1.ListOffsetsPartition;
import io.lograft.proto.v1.ListOffsetsResult;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.Errors;

/** Looks up offsets by position or time. */
final class ListOffsetsHandler implements KafkaHandler<ListOffsetsRequestData> {
    private static final long LATEST = -1;
    private static final long EARLIEST = -2;
    private static final long MAX_TIMESTAMP = -3;
    private static final long EARLIEST_LOCAL = -4;
    private static final long LATEST_TIERED = -5;
    private static final long EARLIEST_PENDING_UPLOAD = -6;
    private static final Map<Long, Integer> FIRST_VERSIONS = Map.of(
            LATEST, 1, EARLIEST, 1, MAX_TIMESTAMP, 7, EARLIEST_LOCAL, 8, LATEST_TIERED, 9, EARLIEST_PENDING_UPLOAD, 11);

    @Override
    public CompletableFuture<ListOffsetsResponseData> handle(ListOffsetsRequestData message, KafkaRequest request) {
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        var lookups = PartitionCalls.listOffsets(request, message.isolationLevel() != 0);
        Map<Map.Entry<String, Integer>, Long> counts = message.topics().stream()
                .flatMap(topic ->
                        topic.partitions().stream().map(wanted -> Map.entry(topic.name(), wanted.partitionIndex())))
                .collect(Collectors.groupingBy(key -> key, Collectors.counting()));
        for (var topic : message.topics()) {
            ListOffsetsTopicResponse results = new ListOffsetsTopicResponse().setName(topic.name());
            response.topics().add(results);
            boolean denied = Access.deniesTopic(request, RequestKind.LIST_OFFSETS, topic.name());
            for (var wanted : topic.partitions()) {
                ListOffsetsPartitionResponse result =
                        new ListOffsetsPartitionResponse().setPartitionIndex(wanted.partitionIndex());
                results.partitions().add(result);
                TopicRef.Partition partition =
                        TopicRef.named(topic.name()).find(request.image(), wanted.partitionIndex());
                long time = wanted.timestamp();
                if (denied) {
                    result.setErrorCode(request.error(Errors.TOPIC_AUTHORIZATION_FAILED));
                } else if (counts.getOrDefault(Map.entry(topic.name(), wanted.partitionIndex()), 0L) > 1) {
                    result.setErrorCode(request.error(Errors.INVALID_REQUEST));
                } else if (time < 0 && request.version() < FIRST_VERSIONS.getOrDefault(time, Integer.MAX_VALUE)) {
                    result.setErrorCode(request.error(Errors.UNSUPPORTED_VERSION));
                } else if (partition == null) {
                    result.setErrorCode(request.error(Errors.UNKNOWN_TOPIC_OR_PARTITION));
                } else {
                    lookups.add(
                            position(PartitionCalls.lookup(partition, wanted.currentLeaderEpoch()), time)
                                    .build(),
                            found -> fill(result, found, wanted, request));
                }
            }
        }
        return lookups.run(response);
    }

    private static ListOffsetsPartition.Builder position(ListOffsetsPartition.Builder lookup, long time) {
        if (time >= 0) {
            return lookup.setTimestampMs(time);
        }
        if (time == MAX_TIMESTAMP) {
            return lookup.setMaxTimestamp(true);
        }
        if (time == EARLIEST_LOCAL) {
            return lookup.setEarliestLocal(true);
        }
        if (time == LATEST_TIERED || time == EARLIEST_PENDING_UPLOAD) {
            return lookup.setUploadedEnd(true);
        }
        return time == LATEST ? lookup.setLatest(true) : lookup.setEarliest(true);
    }

    private static void fill(
            ListOffsetsPartitionResponse result,
            ListOffsetsResult found,
            ListOffsetsRequestData.ListOffsetsPartition wanted,
            KafkaRequest request) {
        ErrorCode code = Messages.code(found.getError());
        if (code != ErrorCode.NONE) {
            result.setErrorCode(request.error(
                    code == ErrorCode.NOT_READY && request.version() >= 5
                            ? Errors.OFFSET_NOT_AVAILABLE
                            : PartitionErrors.ofRead(code, wanted.currentLeaderEpoch())));
        } else if (wanted.timestamp() == LATEST_TIERED) {
            result.setOffset(Math.max(-1, found.getOffset() - 1));
        } else {
            result.setOffset(found.getOffset())
                    .setTimestamp(found.getTimestampMs())
                    .setLeaderEpoch(request.version() >= 4 ? found.getLeaderEpoch() : -1);
        }
    }
}
