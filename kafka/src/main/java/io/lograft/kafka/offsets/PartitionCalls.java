package io.lograft.kafka.offsets;

import io.lograft.broker.request.Messages;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.DeleteRecordsPartition;
import io.lograft.proto.v1.DeleteRecordsRequest;
import io.lograft.proto.v1.DeleteRecordsResponse;
import io.lograft.proto.v1.DeleteRecordsResult;
import io.lograft.proto.v1.ListOffsetsPartition;
import io.lograft.proto.v1.ListOffsetsRequest;
import io.lograft.proto.v1.ListOffsetsResponse;
import io.lograft.proto.v1.ListOffsetsResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Collects the partitions of a request, passes them to the broker in slices, and hands each its result. */
final class PartitionCalls<W, R> {
    private static final int SLICE = 1_000;

    private final Function<List<W>, CompletableFuture<List<R>>> call;
    private final List<W> partitions = new ArrayList<>();
    private final List<Consumer<R>> receivers = new ArrayList<>();

    private PartitionCalls(Function<List<W>, CompletableFuture<List<R>>> call) {
        this.call = call;
    }

    static PartitionCalls<ListOffsetsPartition, ListOffsetsResult> listOffsets(
            KafkaRequest request, boolean readCommitted) {
        return new PartitionCalls<>(slice -> request.call(
                        Rpc.LIST_OFFSETS,
                        ListOffsetsRequest.newBuilder()
                                .setReadCommitted(readCommitted)
                                .addAllPartitions(slice)
                                .build(),
                        error -> ListOffsetsResponse.newBuilder()
                                .addAllResults(Collections.nCopies(
                                        slice.size(),
                                        ListOffsetsResult.newBuilder()
                                                .setError(error)
                                                .build()))
                                .build())
                .thenApply(ListOffsetsResponse::getResultsList));
    }

    static PartitionCalls<DeleteRecordsPartition, DeleteRecordsResult> deleteRecords(KafkaRequest request) {
        return new PartitionCalls<>(slice -> request.call(
                        Rpc.DELETE_RECORDS,
                        DeleteRecordsRequest.newBuilder()
                                .addAllPartitions(slice)
                                .build(),
                        error -> DeleteRecordsResponse.newBuilder()
                                .addAllResults(Collections.nCopies(
                                        slice.size(),
                                        DeleteRecordsResult.newBuilder()
                                                .setError(error)
                                                .build()))
                                .build())
                .thenApply(DeleteRecordsResponse::getResultsList));
    }

    static ListOffsetsPartition.Builder lookup(TopicRef.Partition partition, int sentEpoch) {
        return ListOffsetsPartition.newBuilder()
                .setTopicId(Messages.bytes(partition.id().topicId()))
                .setPartition(partition.id().partition())
                .setLeaderEpoch(partition.leaderEpoch(sentEpoch));
    }

    void add(W partition, Consumer<R> receiver) {
        partitions.add(partition);
        receivers.add(receiver);
    }

    /** Completes with the response once the receivers have filled it in. */
    <P> CompletableFuture<P> run(P response) {
        return runFrom(0, response);
    }

    private <P> CompletableFuture<P> runFrom(int start, P response) {
        if (start >= partitions.size()) {
            return CompletableFuture.completedFuture(response);
        }
        return call.apply(partitions.subList(start, Math.min(start + SLICE, partitions.size())))
                .thenCompose(results -> {
                    for (int i = 0; i < results.size(); i++) {
                        receivers.get(start + i).accept(results.get(i));
                    }
                    return runFrom(start + SLICE, response);
                });
    }
}
