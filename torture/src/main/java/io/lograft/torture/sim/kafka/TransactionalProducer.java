package io.lograft.torture.sim.kafka;

import io.lograft.proto.batch.BatchBuilder;
import io.lograft.torture.sim.kafka.CoordinatorCalls.Call;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/**
 * A producer of transaction version 1, for one topic: it adds partitions and groups itself, and keeps its epoch from one transaction to
 * the next. The application takes one step at a time. A step that fails does not continue; the producer recovers, and is ready again.
 *
 * <p>Version 1 cannot tell a late request from one of the next transaction. So the producer takes a new epoch after a transaction in
 * which a coordinator's connection was lost.
 */
public final class TransactionalProducer {
    public static final int TIMEOUT_MS = 1_500;
    private static final long DELIVERY_TIMEOUT_MS = 2_000;

    /** The errors that follow from a transaction's timeout, or from a newer epoch. */
    private static final Set<Errors> ENDED = EnumSet.of(
            Errors.PRODUCER_FENCED,
            Errors.INVALID_PRODUCER_EPOCH,
            Errors.INVALID_TXN_STATE,
            Errors.TRANSACTION_ABORTABLE);

    /** A batch for a partition. */
    public record Write(int partition, BatchBuilder records) {}

    private final ClientHost host;
    private final String id;
    private final String topic;
    private final boolean stateMayBeLost;
    private final Runnable onReady;
    private final ClusterView cluster;
    private final CoordinatorCalls coordinator;
    private final BatchSender sender;
    private final Set<Integer> added = new TreeSet<>();
    private long producerId = -1;
    private short epoch = -1;
    private long begunMs;

    /** Whether a request of this epoch may arrive late. */
    private boolean stray;

    /** Whether an InitProducerId may arrive late, and fence this producer. */
    private boolean strayInit;

    /**
     * A producer whose transactional ID is the name of its host.
     *
     * @param stateMayBeLost whether a partition may forget the producer, and then refuse its sequence
     * @param onReady runs whenever a transaction can begin
     */
    public TransactionalProducer(ClientHost host, String topic, boolean stateMayBeLost, Runnable onReady) {
        this.stateMayBeLost = stateMayBeLost;
        this.host = host;
        this.id = host.node().name();
        this.topic = topic;
        this.onReady = onReady;
        this.cluster = new ClusterView(host, List.of(topic));
        this.coordinator = new CoordinatorCalls(host, cluster, CoordinatorType.TRANSACTION, id);
        this.sender = new BatchSender(host, cluster, id, DELIVERY_TIMEOUT_MS);
    }

    public void start() {
        host.loop().execute(() -> {
            cluster.start();
            init(false, this::resume);
        });
    }

    /** The offsets of a group, over this producer's connections. */
    public GroupOffsets group(String group) {
        return new GroupOffsets(host, new CoordinatorCalls(host, cluster, CoordinatorType.GROUP, group), group);
    }

    /** With {@code bump}, as the same instance (KIP-360); otherwise as a new one. */
    private void init(boolean bump, Consumer<InitProducerIdResponseData> then) {
        var request = new InitProducerIdRequestData()
                .setTransactionalId(id)
                .setTransactionTimeoutMs(TIMEOUT_MS)
                .setProducerId(bump ? producerId : -1)
                .setProducerEpoch(bump ? epoch : -1);
        coordinator.call(
                new Call<>(
                        request,
                        InitProducerIdResponseData.class,
                        InitProducerIdResponseData::errorCode,
                        () -> strayInit |= !bump),
                (error, response) -> {
                    if (error == Errors.NONE) {
                        then.accept(response);
                    } else if (bump && error == Errors.PRODUCER_FENCED) {
                        init(false, then);
                    } else {
                        throw host.violated("NoFatalError", error + " for " + request);
                    }
                });
    }

    private void resume(InitProducerIdResponseData identity) {
        producerId = identity.producerId();
        epoch = identity.producerEpoch();
        host.note("continues as producer " + producerId + " with epoch " + epoch);
        stray = false;
        added.clear();
        sender.restart(producerId, epoch);
        onReady.run();
    }

    /** Adds the partitions that the transaction lacks, pipelines the batches, and waits until all are acknowledged. */
    public void write(List<Write> writes, Runnable then) {
        List<Integer> missing = writes.stream()
                .map(Write::partition)
                .distinct()
                .filter(index -> !added.contains(index))
                .toList();
        if (missing.isEmpty()) {
            send(writes, then, this::onBatchFailed);
            return;
        }
        if (added.isEmpty()) {
            begunMs = host.nowMs();
        }
        var request = new AddPartitionsToTxnRequestData()
                .setV3AndBelowTransactionalId(id)
                .setV3AndBelowProducerId(producerId)
                .setV3AndBelowProducerEpoch(epoch);
        request.v3AndBelowTopics()
                .add(new AddPartitionsToTxnTopic().setName(topic).setPartitions(missing));
        step(coordinator, request, AddPartitionsToTxnResponseData.class, TransactionalProducer::firstError, () -> {
            added.addAll(missing);
            write(writes, then);
        });
    }

    private static short firstError(AddPartitionsToTxnResponseData response) {
        return response.resultsByTopicV3AndBelow().stream()
                .flatMap(topic -> topic.resultsByPartition().stream())
                .map(partition -> partition.partitionErrorCode())
                .filter(code -> code != Errors.NONE.code() && code != Errors.OPERATION_NOT_ATTEMPTED.code())
                .findFirst()
                .orElse(Errors.NONE.code());
    }

    /** Commits an offset with the transaction, which must have written records. */
    public void sendOffset(GroupOffsets group, String ofTopic, int partition, long offset, Runnable then) {
        var add = new AddOffsetsToTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setGroupId(group.name());
        var commit = group.commit(ofTopic, partition, offset)
                .setTransactionalId(id)
                .setProducerId(producerId)
                .setProducerEpoch(epoch);
        step(
                coordinator,
                add,
                AddOffsetsToTxnResponseData.class,
                AddOffsetsToTxnResponseData::errorCode,
                () -> step(
                        group.coordinator(),
                        commit,
                        TxnOffsetCommitResponseData.class,
                        response -> response.topics().get(0).partitions().get(0).errorCode(),
                        then));
    }

    /** {@code onAcknowledged} runs if the coordinator confirms the outcome. */
    public void end(boolean commit, Runnable onAcknowledged) {
        step(coordinator, ending(commit), EndTxnResponseData.class, EndTxnResponseData::errorCode, () -> {
            onAcknowledged.run();
            added.clear();
            if (stray) {
                init(true, this::resume);
            } else {
                onReady.run();
            }
        });
    }

    private EndTxnRequestData ending(boolean commit) {
        return new EndTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setCommitted(commit);
    }

    /** Sends a batch to a partition that the open transaction lacks. It must be refused, and the transaction is aborted. */
    public void writeWithoutAdding(Write write) {
        send(
                List.of(write),
                () -> {
                    throw host.violated(
                            "WritesNeedAddedPartition",
                            "partition " + write.partition() + " took a batch; added are " + added);
                },
                error -> abortAndBump());
    }

    /** Starts a new instance, while the old one tries to write and to commit its open transaction. Both must be refused. */
    public void restartBesideZombie(Write write) {
        Runnable accepted = () -> {
            throw host.violated("FencedChangesNothing", "a request with the fenced epoch " + epoch + " succeeded");
        };
        init(
                false,
                successor -> send(
                        List.of(write),
                        accepted,
                        refused -> coordinator.call(
                                new Call<>(
                                        ending(true),
                                        EndTxnResponseData.class,
                                        EndTxnResponseData::errorCode,
                                        () -> {}),
                                (error, response) -> {
                                    if (error == Errors.NONE) {
                                        accepted.run();
                                    }
                                    resume(successor);
                                })));
    }

    private <P extends ApiMessage> void step(
            CoordinatorCalls calls,
            ApiMessage request,
            Class<P> responseType,
            Function<P, Short> errorOf,
            Runnable then) {
        calls.call(new Call<>(request, responseType, errorOf, () -> stray = true), (error, response) -> {
            if (error == Errors.NONE) {
                then.run();
            } else {
                requireCause(error, request);
                init(false, this::resume);
            }
        });
    }

    private void send(List<Write> writes, Runnable then, Consumer<Errors> onFailed) {
        Delivery all = new Delivery() {
            private int missing = writes.size();

            @Override
            public void onAcknowledged(long baseOffset) {
                if (--missing == 0) {
                    host.loop().execute(then);
                }
            }

            @Override
            public void onFailed(Errors error) {
                if (missing > 0) {
                    missing = -1;
                    sender.discard();
                    host.loop().execute(() -> onFailed.accept(error));
                }
            }
        };
        writes.forEach(write -> sender.send(write.partition(), write.records(), all));
    }

    private void onBatchFailed(Errors error) {
        if (error != Errors.REQUEST_TIMED_OUT && !(stateMayBeLost && error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER)) {
            requireCause(error, "a batch");
        }
        abortAndBump();
    }

    /** Batches may still be in flight. A late request to add their partition would let them start another transaction. */
    private void abortAndBump() {
        if (stray) {
            init(true, this::resume);
        } else {
            stray = true;
            end(false, () -> {});
        }
    }

    private void requireCause(Errors error, Object request) {
        if (!ENDED.contains(error)) {
            throw host.violated("NoFatalError", error + " for " + request);
        }
        long ageMs = host.nowMs() - begunMs;
        if (!strayInit && ageMs < TIMEOUT_MS - 1) {
            throw host.violated(
                    "FencedOnlyWithCause", error + " after " + ageMs + " ms of a transaction, for " + request);
        }
    }
}
