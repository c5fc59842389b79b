package io.lograft.torture.sim.kafka;

import io.lograft.torture.sim.kafka.CoordinatorCalls.Call;
import java.util.List;
import java.util.function.LongConsumer;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;

/** The offsets of a group without members, whose consumers assign their own partitions. */
public final class GroupOffsets {
    private final ClientHost host;
    private final CoordinatorCalls coordinator;
    private final String name;

    GroupOffsets(ClientHost host, CoordinatorCalls coordinator, String name) {
        this.host = host;
        this.coordinator = coordinator;
        this.name = name;
    }

    String name() {
        return name;
    }

    CoordinatorCalls coordinator() {
        return coordinator;
    }

    /** Waits while an offset is pending. {@code then} gets -1 if none is committed. */
    public void fetchStable(String topic, int partition, LongConsumer then) {
        var request = new OffsetFetchRequestData()
                .setGroupId(name)
                .setRequireStable(true)
                .setTopics(
                        List.of(new OffsetFetchRequestTopic().setName(topic).setPartitionIndexes(List.of(partition))));
        coordinator.call(
                new Call<>(request, OffsetFetchResponseData.class, GroupOffsets::error, () -> {}),
                (error, response) -> {
                    if (error != Errors.NONE) {
                        throw host.violated("NoFatalError", error + " for " + request);
                    }
                    then.accept(response.topics().get(0).partitions().get(0).committedOffset());
                });
    }

    private static short error(OffsetFetchResponseData response) {
        return response.errorCode() != Errors.NONE.code()
                ? response.errorCode()
                : response.topics().get(0).partitions().get(0).errorCode();
    }

    /** The request lacks its producer. */
    TxnOffsetCommitRequestData commit(String topic, int partition, long offset) {
        return new TxnOffsetCommitRequestData()
                .setGroupId(name)
                .setTopics(List.of(new TxnOffsetCommitRequestTopic()
                        .setName(topic)
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition()
                                .setPartitionIndex(partition)
                                .setCommittedOffset(offset)))));
    }
}
