package io.lograft.client;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.Failures;
import io.lograft.client.core.TransactionListing;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AbortTransactionRequest;
import io.lograft.proto.v1.AbortTransactionResponse;
import io.lograft.proto.v1.DescribeTransactionRequest;
import io.lograft.proto.v1.DescribeTransactionResponse;
import io.lograft.proto.v1.HangingTransaction;
import io.lograft.proto.v1.ListTransactionsRequest;
import io.lograft.proto.v1.PartitionProducers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** The {@link Admin}'s calls about transactions. Thread-safe. */
@NullMarked
final class Transactions {
    private final AdminCalls calls;
    private final TransactionListing listing;
    private final TopicLookup topics;

    Transactions(AdminCalls calls, TransactionListing listing, TopicLookup topics) {
        this.calls = calls;
        this.listing = listing;
        this.topics = topics;
    }

    CompletableFuture<List<TransactionDescription>> list(Collection<Long> producerIds, long timeoutMs) {
        return listing.list(
                        ListTransactionsRequest.newBuilder()
                                .addAllProducerIds(producerIds)
                                .build(),
                        timeoutMs)
                .thenApply(found -> {
                    Map<String, TransactionDescription> byId = new TreeMap<>();
                    found.stream()
                            .map(TransactionDescription::of)
                            .forEach(each -> byId.put(each.transactionalId(), each));
                    return List.copyOf(byId.values());
                });
    }

    CompletableFuture<TransactionDescription> describe(String id, long timeoutMs) {
        DescribeTransactionRequest request =
                DescribeTransactionRequest.newBuilder().setTransactionalId(id).build();
        return calls.call(Rpc.DESCRIBE_TRANSACTION, request, DescribeTransactionResponse::getError, false, timeoutMs)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return TransactionDescription.of(answer.reply().getDescription());
                });
    }

    CompletableFuture<Void> abort(String id, long timeoutMs) {
        return sendAbort(
                AbortTransactionRequest.newBuilder().setTransactionalId(id).build(), timeoutMs);
    }

    CompletableFuture<Void> abortHanging(ProducerDescription producer, long timeoutMs) {
        TopicPartition partition = producer.partition();
        return topics.with(List.of(partition.topic()), timeoutMs, found -> {
            HangingTransaction.Builder hanging = HangingTransaction.newBuilder()
                    .setTopicId(ByteString.copyFrom(
                            TopicLookup.id(partition, found).topicId().toBytes()))
                    .setPartition(partition.partition())
                    .setProducerId(producer.producerId())
                    .setProducerEpoch(producer.producerEpoch());
            return sendAbort(
                    AbortTransactionRequest.newBuilder().setHanging(hanging).build(), timeoutMs);
        });
    }

    CompletableFuture<List<ProducerDescription>> producers(TopicPartition partition, long timeoutMs) {
        return topics.with(
                        List.of(partition.topic()),
                        timeoutMs,
                        found -> listing.producers(
                                Objects.requireNonNull(found.get(partition.topic())), partition.partition(), timeoutMs))
                .thenApply(Transactions::descriptions);
    }

    CompletableFuture<List<ProducerDescription>> oldestOpen(long timeoutMs) {
        return listing.oldestOpen(timeoutMs).thenApply(Transactions::descriptions);
    }

    private CompletableFuture<Void> sendAbort(AbortTransactionRequest request, long timeoutMs) {
        return calls.call(Rpc.ABORT_TRANSACTION, request, AbortTransactionResponse::getError, true, timeoutMs)
                .thenAccept(answer -> {
                    if (answer.doubted()
                            && Failures.code(answer.reply().getError()) == ErrorCode.INVALID_TRANSACTION_STATE) {
                        throw new LograftException(
                                ErrorCode.UNKNOWN_OUTCOME,
                                "the transaction is no longer open, and an attempt without a response may have aborted it; describe it to see the outcome");
                    }
                    Failures.check(answer.reply().getError());
                });
    }

    private static List<ProducerDescription> descriptions(List<PartitionProducers> partitions) {
        List<ProducerDescription> all = new ArrayList<>();
        for (PartitionProducers partition : partitions) {
            for (var producer : partition.getProducersList()) {
                all.add(new ProducerDescription(
                        new TopicPartition(partition.getTopic(), partition.getPartition()),
                        producer.getProducerId(),
                        producer.getProducerEpoch(),
                        producer.getLastSequence(),
                        producer.getLastWriteMs(),
                        producer.getTransactionStartOffset(),
                        producer.getTransactionStartedAtMs()));
            }
        }
        all.sort(Comparator.comparing(ProducerDescription::partition));
        return all;
    }
}
