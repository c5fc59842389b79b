package io.lograft.client.core;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.Backoff;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.DescribeProducersRequest;
import io.lograft.proto.v1.ListTransactionsRequest;
import io.lograft.proto.v1.ListTransactionsResponse;
import io.lograft.proto.v1.PartitionProducers;
import io.lograft.proto.v1.TopicPartitions;
import io.lograft.proto.v1.TransactionDescription;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Collects transactions and producer state from several nodes. If one fails, all are asked again, since its partitions may
 * have moved. Any thread may call; futures complete on the client's loop.
 */
@NullMarked
public final class TransactionListing {
    private static final long CALL_TIMEOUT_MS = 2_000;

    private final Net net;
    private final EventLoop loop;
    private final MetadataWatch metadata;
    private final Backoff backoff;
    private final Rng rng;

    public TransactionListing(Net net, EventLoop loop, MetadataWatch metadata, Backoff backoff, Rng rng) {
        this.net = net;
        this.loop = loop;
        this.metadata = metadata;
        this.backoff = backoff;
        this.rng = rng;
    }

    /** The matching transactional IDs of all coordinators. An ID whose coordinator moves can appear twice. */
    public CompletableFuture<List<TransactionDescription>> list(ListTransactionsRequest filter, long timeoutMs) {
        long deadlineMs = loop.clock().monotonicMs() + timeoutMs;
        return collect(
                callMs -> nodes().map(node -> pages(node, filter, new ArrayList<>(), callMs, deadlineMs)), timeoutMs);
    }

    /** One page of the whole cluster's transactional IDs, in their order. */
    public CompletableFuture<ListTransactionsResponse> page(ListTransactionsRequest request, long timeoutMs) {
        return this.<ListTransactionsResponse>collect(
                        callMs -> nodes().map(node -> call(node, Rpc.LIST_TRANSACTIONS, request, callMs)
                                .thenApply(page -> {
                                    Failures.check(page.getError());
                                    return List.of(page);
                                })),
                        timeoutMs)
                .thenApply(TransactionListing::merge);
    }

    /** Ends where the first of the incomplete pages ends, because that node's later IDs are missing. */
    static ListTransactionsResponse merge(List<ListTransactionsResponse> pages) {
        NavigableMap<String, TransactionDescription> all = new TreeMap<>();
        pages.forEach(page -> page.getTransactionsList()
                .forEach(one -> all.put(one.getProducer().getTransactionalId(), one)));
        Optional<String> last = pages.stream()
                .filter(ListTransactionsResponse::getMore)
                .map(page -> page.getTransactions(page.getTransactionsCount() - 1)
                        .getProducer()
                        .getTransactionalId())
                .min(Comparator.naturalOrder());
        return ListTransactionsResponse.newBuilder()
                .addAllTransactions(
                        last.map(id -> all.headMap(id, true)).orElse(all).values())
                .setMore(last.isPresent())
                .build();
    }

    /** The oldest open transaction of every partition that has a leader. */
    public CompletableFuture<List<PartitionProducers>> oldestOpen(long timeoutMs) {
        return collect(
                callMs -> nodes().map(node -> describe(node, DescribeProducersRequest.getDefaultInstance(), callMs)),
                timeoutMs);
    }

    /** The producers of one partition. The caller keeps the topic's metadata watched. */
    public CompletableFuture<List<PartitionProducers>> producers(TopicView topic, int partition, long timeoutMs) {
        TopicPartition name = new TopicPartition(topic.name(), partition);
        if (partition >= topic.partitions().size()) {
            return CompletableFuture.failedFuture(OffsetLookup.unknownPartition(name, topic));
        }
        DescribeProducersRequest request = DescribeProducersRequest.newBuilder()
                .addPartitions(TopicPartitions.newBuilder()
                        .setTopicId(ByteString.copyFrom(topic.id().toBytes()))
                        .addPartitions(partition))
                .build();
        return collect(
                callMs -> {
                    PartitionView view = metadata.view().partition(new TopicIdPartition(topic.id(), partition));
                    Address leader = view == null ? null : metadata.view().address(view.leader());
                    if (leader == null) {
                        throw new LograftException(ErrorCode.NO_LEADER, name + " has no leader");
                    }
                    return Stream.of(describe(leader, request, callMs));
                },
                timeoutMs);
    }

    private Stream<Address> nodes() {
        List<Address> nodes = metadata.view().brokers().values().stream()
                .filter(broker -> !broker.fenced())
                .map(BrokerView::address)
                .toList();
        if (nodes.isEmpty()) {
            throw new LograftException(ErrorCode.NOT_READY, "all brokers are fenced");
        }
        return nodes.stream();
    }

    private CompletableFuture<List<TransactionDescription>> pages(
            Address node,
            ListTransactionsRequest request,
            List<TransactionDescription> found,
            long callMs,
            long deadlineMs) {
        long leftMs = Math.max(CALL_TIMEOUT_MS, deadlineMs - loop.clock().monotonicMs());
        return call(node, Rpc.LIST_TRANSACTIONS, request, Math.min(callMs, leftMs))
                .thenCompose(page -> {
                    Failures.check(page.getError());
                    found.addAll(page.getTransactionsList());
                    if (!page.getMore()) {
                        return CompletableFuture.completedFuture(found);
                    }
                    String last = found.get(found.size() - 1).getProducer().getTransactionalId();
                    return pages(node, request.toBuilder().setAfter(last).build(), found, callMs, deadlineMs);
                });
    }

    private CompletableFuture<List<PartitionProducers>> describe(
            Address node, DescribeProducersRequest request, long timeoutMs) {
        return call(node, Rpc.DESCRIBE_PRODUCERS, request, timeoutMs).thenApply(reply -> {
            reply.getPartitionsList().forEach(partition -> Failures.check(partition.getError()));
            return reply.getPartitionsList();
        });
    }

    private <T> CompletableFuture<List<T>> collect(
            LongFunction<Stream<CompletableFuture<List<T>>>> requests, long timeoutMs) {
        long deadlineMs = loop.clock().monotonicMs() + timeoutMs;
        AttemptTimeout callTimeout = new AttemptTimeout(Math.min(timeoutMs, CALL_TIMEOUT_MS));
        return metadata.connect(timeoutMs).thenCompose(view -> round(requests, callTimeout, deadlineMs, 0));
    }

    private <T> CompletableFuture<List<T>> round(
            LongFunction<Stream<CompletableFuture<List<T>>>> requests,
            AttemptTimeout callTimeout,
            long deadlineMs,
            int failures) {
        long delayMs = failures == 0 ? 0 : backoff.delayMs(failures, rng);
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        CompletableFuture<List<T>> replies = due.thenCompose(now -> concatenate(
                requests.apply(callTimeout.nextMs(deadlineMs - loop.clock().monotonicMs()))
                        .toList()));
        loop.run(() -> loop.schedule(delayMs, () -> due.complete(true)));
        return replies.exceptionallyCompose(failed -> {
            LograftException why = Failures.of(failed);
            if (!why.code().retriable() || metadata.isClosed()) {
                throw why;
            }
            if (loop.clock().monotonicMs() >= deadlineMs) {
                throw new LograftException(
                        ErrorCode.TIMED_OUT,
                        "not every node reported its transactions in time (last error: " + why.getMessage()
                                + "); check `lograft cluster health`");
            }
            callTimeout.onFailure(why.code());
            return round(requests, callTimeout, deadlineMs, failures + 1);
        });
    }

    private static <T> CompletableFuture<List<T>> concatenate(List<CompletableFuture<List<T>>> parts) {
        return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
                .thenApply(all ->
                        parts.stream().flatMap(part -> part.join().stream()).toList());
    }

    private <Q, P> CompletableFuture<P> call(Address node, CallType<Q, P> type, Q request, long timeoutMs) {
        return AdminCalls.once(net, loop, node, type, request, timeoutMs);
    }
}
