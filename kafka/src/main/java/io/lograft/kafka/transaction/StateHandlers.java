package io.lograft.kafka.transaction;

import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_COMPLETE_ABORT;
import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_COMPLETE_COMMIT;
import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_EMPTY;
import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_ONGOING;
import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_PREPARE_ABORT;
import static io.lograft.proto.v1.TransactionState.TRANSACTION_STATE_PREPARE_COMMIT;

import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.ResponseBudget;
import io.lograft.kafka.request.TransactionCalls;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.v1.DescribeTransactionRequest;
import io.lograft.proto.v1.ListTransactionsRequest;
import io.lograft.proto.v1.ListTransactionsResponse;
import io.lograft.proto.v1.TransactionDescription;
import io.lograft.proto.v1.TransactionState;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData;
import org.apache.kafka.common.message.DescribeTransactionsResponseData.TopicData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Describes and lists transactional ids. */
final class StateHandlers {
    private static final Map<TransactionState, String> NAMES = Map.of(
            TRANSACTION_STATE_EMPTY,
            "Empty",
            TRANSACTION_STATE_ONGOING,
            "Ongoing",
            TRANSACTION_STATE_PREPARE_COMMIT,
            "PrepareCommit",
            TRANSACTION_STATE_PREPARE_ABORT,
            "PrepareAbort",
            TRANSACTION_STATE_COMPLETE_COMMIT,
            "CompleteCommit",
            TRANSACTION_STATE_COMPLETE_ABORT,
            "CompleteAbort");
    /** Valid filters that match nothing here. */
    private static final Set<String> KAFKA_ONLY = Set.of("PrepareEpochFence", "Dead");

    private StateHandlers() {}

    static CompletableFuture<DescribeTransactionsResponseData> describe(
            DescribeTransactionsRequestData message, KafkaRequest request) {
        var response = new DescribeTransactionsResponseData();
        ResponseBudget budget = request.responseBudget();
        return request.forEach(
                message.transactionalIds(),
                response,
                id -> TransactionCalls.call(
                                request,
                                Rpc.DESCRIBE_TRANSACTION,
                                DescribeTransactionRequest.newBuilder()
                                        .setTransactionalId(id)
                                        .build())
                        .thenAccept(found -> {
                            var entry = entry(found, request).setTransactionalId(id);
                            if (!budget.admits(entry)) {
                                entry.setErrorCode(request.error(Errors.COORDINATOR_LOAD_IN_PROGRESS))
                                        .topics()
                                        .clear();
                            }
                            response.transactionStates().add(entry);
                        }));
    }

    private static DescribeTransactionsResponseData.TransactionState entry(
            TransactionResponse found, KafkaRequest request) {
        var entry = new DescribeTransactionsResponseData.TransactionState();
        if (found.hasError()) {
            Errors error = TransactionCalls.error(found, true);
            return entry.setErrorCode(request.error(
                    error == Errors.INVALID_PRODUCER_ID_MAPPING ? Errors.TRANSACTIONAL_ID_NOT_FOUND : error));
        }
        TransactionDescription known = found.getDescription();
        known.getPartitionsList().stream()
                .filter(topic -> !topic.getTopic().isEmpty())
                .forEach(topic -> entry.topics()
                        .add(new TopicData().setTopic(topic.getTopic()).setPartitions(topic.getPartitionsList())));
        return entry.setTransactionState(name(known))
                .setTransactionTimeoutMs(known.getTimeoutMs())
                .setTransactionStartTimeMs(known.getStartedAtMs())
                .setProducerId(known.getProducer().getProducerId())
                .setProducerEpoch((short) known.getProducer().getProducerEpoch());
    }

    static CompletableFuture<ListTransactionsResponseData> list(
            ListTransactionsRequestData message, KafkaRequest request) {
        var response = new ListTransactionsResponseData()
                .setUnknownStateFilters(message.stateFilters().stream()
                        .filter(name -> !NAMES.containsValue(name) && !KAFKA_ONLY.contains(name))
                        .distinct()
                        .toList());
        var query = ListTransactionsRequest.newBuilder()
                .addAllProducerIds(message.producerIdFilters())
                .setPattern(Objects.requireNonNullElse(message.transactionalIdPattern(), ""))
                .addAllStates(NAMES.keySet().stream()
                        .filter(state -> message.stateFilters().contains(NAMES.get(state)))
                        .toList());
        if (!message.stateFilters()
                .isEmpty()) { // Matches nothing, and keeps a filter of unknown states from meaning all.
            query.addStates(TransactionState.TRANSACTION_STATE_UNSPECIFIED);
        }
        if (message.durationFilter() >= 0) {
            query.setOlderThanMs(message.durationFilter());
        }
        return listPages(query, response, request.responseBudget(), request);
    }

    private static CompletableFuture<ListTransactionsResponseData> listPages(
            ListTransactionsRequest.Builder query,
            ListTransactionsResponseData response,
            ResponseBudget budget,
            KafkaRequest request) {
        return request.call(
                        Rpc.LIST_TRANSACTIONS,
                        query.build(),
                        error -> ListTransactionsResponse.newBuilder()
                                .setError(error)
                                .build())
                .thenCompose(page -> {
                    // Unlike gRPC, Kafka's protocol does not accept Describe on the cluster for this.
                    var entries = page.getTransactionsList().stream()
                            .filter(one -> request.broker()
                                    .allows(
                                            request.caller(),
                                            RequestKind.LIST_TRANSACTIONS,
                                            new Resource.TransactionalId(
                                                    one.getProducer().getTransactionalId())))
                            .map(one -> new ListTransactionsResponseData.TransactionState()
                                    .setTransactionalId(one.getProducer().getTransactionalId())
                                    .setProducerId(one.getProducer().getProducerId())
                                    .setTransactionState(name(one)))
                            .toList();
                    if (page.hasError() || !entries.stream().allMatch(budget::admits)) {
                        return CompletableFuture.completedFuture(new ListTransactionsResponseData()
                                .setErrorCode(request.error(
                                        switch (Messages.code(page.getError())) {
                                            case INVALID_REQUEST -> Errors.INVALID_REGULAR_EXPRESSION;
                                            case NOT_ALLOWED -> Errors.CLUSTER_AUTHORIZATION_FAILED;
                                            default -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
                                        })));
                    }
                    response.transactionStates().addAll(entries);
                    return page.getMore()
                            ? listPages(
                                    query.setAfter(page.getTransactions(page.getTransactionsCount() - 1)
                                            .getProducer()
                                            .getTransactionalId()),
                                    response,
                                    budget,
                                    request)
                            : CompletableFuture.completedFuture(response);
                });
    }

    private static String name(TransactionDescription transaction) {
        return NAMES.getOrDefault(transaction.getState(), "Unknown");
    }
}
