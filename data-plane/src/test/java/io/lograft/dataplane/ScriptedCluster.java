package io.lograft.dataplane;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.base.sim.UnsyncedFate;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.DeleteReply;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.TransactionalProduce;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.dataplane.replica.Partition;
import io.lograft.dataplane.transaction.ScriptedCoordinator;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.internal.v1.PartitionStart;
import io.lograft.proto.internal.v1.TransactionResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Three simulated brokers with real logs and one partition with {@code min.insync.replicas=2}, driven step by step. */
final class ScriptedCluster {
    static final TopicIdPartition ID = new TopicIdPartition(new TopicId(1, 2), 0);
    private static final long TIMEOUT_MS = 5_000;

    private final SimScheduler scheduler = new SimScheduler(1);
    private final Map<SimNode, DiskPlan> disks = new HashMap<>();
    private final List<SimBroker> brokers = SimBroker.several(
            3,
            scheduler,
            SimBroker.network(scheduler, scheduler.rng("network")),
            1,
            node -> disks.computeIfAbsent(node, DiskPlan::new));
    private final TinyController controller =
            new TinyController(scheduler, brokers, List.of(ID), 2, TinyController.CONFIG);
    private Function<PartitionStart, TransactionResponse> verifier = start -> TransactionResponses.DONE;

    ScriptedCluster() {
        brokers.forEach(broker -> broker.join(controller));
        brokers.forEach(SimBroker::start);
        scheduler.runUntil(
                "all replicas are in sync", () -> controller.leader(ID) >= 0 && controller.allInSync(), 10_000);
        runFor(1_000);
    }

    List<SimBroker> brokers() {
        return brokers;
    }

    SimBroker leader() {
        return brokers.get(controller.leader(ID) - 1);
    }

    List<SimBroker> followers() {
        return brokers.stream()
                .filter(broker -> broker.id() != controller.leader(ID))
                .toList();
    }

    long brokerEpoch(SimBroker broker) {
        return controller.brokerEpoch(broker.id());
    }

    List<Integer> isr() {
        return List.copyOf(controller.isr(ID));
    }

    /** Waits until the broker has opened its replica. */
    Partition replica(SimBroker broker) {
        scheduler.runUntil(
                "the replica is open",
                () -> broker.dataPlane() != null
                        && broker.dataPlane().replicasOf(0).partition(ID) != null,
                10_000);
        return broker.dataPlane().replicasOf(0).partition(ID);
    }

    void runFor(long ms) {
        scheduler.runFor(ms);
    }

    void moveLeader() {
        controller.moveLeader(ID);
        runFor(1_000);
    }

    void reassign(List<Integer> replicas) {
        controller.reassign(ID, replicas);
    }

    void fillToReserve(SimBroker broker) {
        disks.get(broker.node()).fillToReserve();
    }

    /** A disk's free space is checked after writes. */
    void produceUntilDisksAreChecked() {
        produce(Acks.ALL, 1);
        runFor(3_000);
    }

    void cutPower() {
        for (SimBroker broker : brokers) {
            broker.node().disk().unsyncedFate(UnsyncedFate.DROPPED);
            broker.node().crash();
            broker.gone();
        }
    }

    ErrorCode produce(Acks acks, int bytes) {
        return produce(acks, record(bytes).build(-1, (short) -1, -1));
    }

    /** The first batch of a transaction, which the coordinator confirms. */
    ErrorCode produceInTransaction(long producerId, int epoch) {
        ByteBuffer batch = record(1).build(producerId, (short) epoch, 0);
        RecordBatch.of(batch).setTransactional();
        return produce(Acks.ALL, batch);
    }

    /** A batch of the coordinator's producer. */
    ErrorCode produceInTransaction(ScriptedCoordinator coordinator, int sequence) {
        verifier = coordinator::verify;
        ByteBuffer batch = record(1).build(ScriptedCoordinator.PRODUCER_ID, (short) 0, sequence);
        RecordBatch.of(batch).setTransactional();
        return produce(Acks.ALL, batch);
    }

    ErrorCode commit(long producerId, int epoch) {
        return writeMarker(Marker.newBuilder()
                .setProducerId(producerId)
                .setProducerEpoch(epoch)
                .setTransactionNumber(epoch)
                .setCommit(true)
                .build());
    }

    ErrorCode writeMarker(Marker marker) {
        return await(reply -> leader().dataPlane().writeMarker(ID, marker, reply));
    }

    ErrorCode deleteRecords(long beforeOffset) {
        return await(reply -> leader().dataPlane().deleteRecords(ID, controller.leaderEpoch(ID), beforeOffset, reply));
    }

    private static BatchBuilder record(int bytes) {
        BatchBuilder builder = new BatchBuilder(64, 1 << 20);
        builder.tryAppend(1_000, null, new byte[bytes], List.of());
        return builder;
    }

    private ErrorCode produce(Acks acks, ByteBuffer batch) {
        return await(
                reply -> leader().dataPlane().produce(ID, controller.leaderEpoch(ID), acks, TIMEOUT_MS, batch, reply));
    }

    private ErrorCode await(Consumer<Reply> request) {
        List<ErrorCode> outcomes = new ArrayList<>();
        request.accept(new Reply(outcomes, verifier));
        scheduler.runUntil("the request is answered", () -> !outcomes.isEmpty(), 60_000);
        return outcomes.get(0);
    }

    private record Reply(List<ErrorCode> outcomes, Function<PartitionStart, TransactionResponse> verifier)
            implements TransactionalProduce, DeleteReply {
        @Override
        public void verify(
                long producerId, short producerEpoch, PartitionStart start, Consumer<TransactionResponse> result) {
            result.accept(verifier.apply(start));
        }

        @Override
        public void onAppended(long baseOffset) {
            outcomes.add(ErrorCode.NONE);
        }

        @Override
        public void onDeleted(long logStartOffset) {
            outcomes.add(ErrorCode.NONE);
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint leader) {
            outcomes.add(error);
        }
    }
}
