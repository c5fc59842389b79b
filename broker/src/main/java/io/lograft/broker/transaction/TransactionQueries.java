package io.lograft.broker.transaction;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.group.GroupMessages;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.partition.PartitionResults;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.ReplicaFigures;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.v1.DescribeProducersRequest;
import io.lograft.proto.v1.DescribeProducersResponse;
import io.lograft.proto.v1.ListTransactionsRequest;
import io.lograft.proto.v1.ListTransactionsResponse;
import io.lograft.proto.v1.PartitionProducers;
import io.lograft.proto.v1.TopicPartitions;
import io.lograft.proto.v1.TransactionDescription;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Lists this node's transactional ids and producers. Thread-safe. */
record TransactionQueries(DataPlane dataPlane, MetadataView view, EventLoop planner) {
    private static final int PRODUCERS_MAX = 100_000;

    void list(ListTransactionsRequest message, Request request, CallReply<ListTransactionsResponse> reply) {
        TransactionCoordinator coordinator = dataPlane.transactions();
        TopicImage topic = view.image().topic(TransactionCoordinator.TOPIC);
        List<Integer> led = topic == null
                ? List.of()
                : IntStream.range(0, topic.partitions().size())
                        .filter(index -> topic.partition(index).leader() == coordinator.brokerId())
                        .boxed()
                        .toList();
        planner.execute(() -> reply.reply(visiblePage(led, message, request)));
    }

    /** Callers continue after the last id of a page, so a page is never empty while more follow. */
    private ListTransactionsResponse visiblePage(List<Integer> led, ListTransactionsRequest first, Request request) {
        // Whoever can see open transactions in all partitions must see their owners too, or they would seem to hang.
        boolean all = request.allows(new Resource.Cluster());
        ListTransactionsRequest message = first;
        while (true) {
            ListTransactionsResponse page =
                    dataPlane.transactions().list(led, message, planner.clock().wallMs());
            List<TransactionDescription> visible = page.getTransactionsList().stream()
                    .filter(one -> all
                            || request.allows(new Resource.TransactionalId(
                                    one.getProducer().getTransactionalId())))
                    .toList();
            if (!visible.isEmpty() || !page.getMore()) {
                return page.toBuilder()
                        .clearTransactions()
                        .addAllTransactions(visible)
                        .build();
            }
            message = message.toBuilder()
                    .setAfter(page.getTransactions(page.getTransactionsCount() - 1)
                            .getProducer()
                            .getTransactionalId())
                    .build();
        }
    }

    /** Leaves out the topics and groups that the caller may not describe. */
    TransactionResponse withTopicNames(TransactionResponse response, Request request) {
        if (!response.hasDescription()) {
            return response;
        }
        TransactionResponse.Builder named = response.toBuilder();
        TransactionDescription.Builder description =
                named.getDescriptionBuilder().clearPartitions().clearGroups();
        for (TopicPartitions topic : response.getDescription().getPartitionsList()) {
            TopicId id = TopicId.fromBytes(topic.getTopicId().toByteArray());
            if (request.allows(new Resource.TopicById(id))) {
                description.addPartitions(topic.toBuilder().setTopic(name(id)));
            }
        }
        response.getDescription().getGroupsList().stream()
                .filter(group -> request.allows(new Resource.Group(group)))
                .forEach(description::addGroups);
        return named.build();
    }

    void describeProducers(
            DescribeProducersRequest message, Request request, CallReply<DescribeProducersResponse> reply) {
        if (message.getPartitionsCount() == 0) {
            dataPlane.lookAtReplicas(replicas -> reply.reply(oldestTransactions(replicas)));
            return;
        }
        List<TopicIdPartition> partitions;
        try {
            partitions = GroupMessages.partitions(message.getPartitionsList());
        } catch (LograftException malformed) {
            reply.fail(malformed.code(), String.valueOf(malformed.getMessage()));
            return;
        }
        PartitionResults.collect(
                partitions,
                (TopicIdPartition id, Consumer<PartitionProducers> done) ->
                        describe(id, PRODUCERS_MAX / partitions.size(), request, done),
                results -> DescribeProducersResponse.newBuilder()
                        .addAllPartitions(results)
                        .build(),
                reply);
    }

    private void describe(TopicIdPartition id, int countMax, Request request, Consumer<PartitionProducers> done) {
        Refusal denied = request.refusal(id);
        if (denied != null) {
            done.accept(result(id)
                    .clearTopic()
                    .setError(Messages.error(denied.code(), denied.message()))
                    .build());
            return;
        }
        ErrorCode absent = view.image().partition(id) == null ? ErrorCode.UNKNOWN_PARTITION : ErrorCode.NOT_LEADER;
        dataPlane.describeProducers(
                id,
                countMax,
                found -> done.accept(found.map(result(id)::addAllProducers)
                        .orElseGet(() -> result(id).setError(Messages.error(absent, "")))
                        .build()));
    }

    private DescribeProducersResponse oldestTransactions(List<ReplicaFigures> replicas) {
        DescribeProducersResponse.Builder response = DescribeProducersResponse.newBuilder();
        for (ReplicaFigures replica : replicas) {
            TopicImage topic = replica.oldestTransaction() == null
                    ? null
                    : view.image().topic(replica.partition().topic());
            if (topic != null) {
                response.addPartitions(result(new TopicIdPartition(
                                topic.id(), replica.partition().partition()))
                        .addProducers(replica.oldestTransaction()));
            }
        }
        return response.build();
    }

    private PartitionProducers.Builder result(TopicIdPartition id) {
        return PartitionProducers.newBuilder()
                .setTopicId(Messages.bytes(id.topicId()))
                .setTopic(name(id.topicId()))
                .setPartition(id.partition());
    }

    private String name(TopicId id) {
        TopicImage topic = view.image().topic(id);
        return topic == null ? "" : topic.name();
    }
}
