package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.ReplicaState;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.TransactionMarker;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.EndTransactionRequest;
import io.lograft.proto.v1.EndTransactionResponse;
import io.lograft.proto.v1.InitTransactionsRequest;
import io.lograft.proto.v1.InitTransactionsResponse;
import io.lograft.proto.v1.ListOffsetsRequest;
import io.lograft.proto.v1.TransactionalProducer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Transactions that span the end of a manifest, and links between tiered clusters. */
@NullMarked
class TieredLinksTest {
    private static final Map<String, String> TIERED = Map.of(TierConfigs.ENABLE, "true");

    private final SimScheduler scheduler = new SimScheduler(4);
    private final SimulatedStore sourceStore = new SimulatedStore(scheduler, "a");
    private final SimulatedStore copyStore = new SimulatedStore(scheduler, "b");
    private final Region source = start('a', sourceStore, null);

    private Region start(char name, SimulatedStore store, SimulatedCluster neighbour) {
        Region region =
                new Region(SimulatedCluster.tiered(scheduler, String.valueOf(name), store, store, neighbour), name);
        region.start();
        TierWorkload.awaitStore(region);
        configure(region, "transaction.state.log.num.partitions", "1");
        return region;
    }

    @Test
    void aLeaderKnowsWhetherItsLogEndsWithAMarker() {
        source.createTopic(TIERED);
        scheduler.runFor(5_000);
        assertEquals(-1, trailingMarker());
        TransactionalProducer producer = write("only");
        assertEquals(-1, trailingMarker());
        commit(producer);
        scheduler.runFor(10_000);
        assertEquals(1, trailingMarker());
        write("next");
        assertEquals(-1, trailingMarker());
    }

    private long trailingMarker() {
        TopicIdPartition id = source.partitions().get(0);
        ListOffsetsRequest.Builder request = ListOffsetsRequest.newBuilder();
        request.addPartitionsBuilder()
                .setTopicId(ByteString.copyFrom(id.topicId().toBytes()))
                .setLeaderEpoch(source.cluster().newestImage().partition(id).leaderEpoch())
                .setTrailingMarker(true);
        return source.call(
                        Rpc.LIST_OFFSETS,
                        request.build(),
                        response -> response.getResults(0).getError())
                .getResults(0)
                .getOffset();
    }

    @Test
    void anUncleanLeaderCommitsWhatTheManifestKnowsAsCommitted() {
        source.createTopic(TIERED);
        TransactionalProducer spanning = write("spanning");
        write("blocking");
        List<SimulatedNode> replicas =
                source.cluster().newestImage().partition(source.partitions().get(0)).replicas().stream()
                        .map(id -> source.cluster().nodes().get(id - 1))
                        .toList();
        replicas.get(1).kill();
        commit(spanning);
        scheduler.runFor(10_000);

        replicas.get(0).kill();
        loseDisk(replicas.get(2));
        replicas.get(1).restart();
        scheduler.runFor(5_000);
        configure(source, "unclean.leader.election.enable", "true");

        assertCommitAt(source, 2);
    }

    @Test
    void aMirrorThatStartsOverAtItsManifestCommitsThereWhenItIsPromoted() {
        source.createTopic(TIERED);
        TransactionalProducer spanning = write("spanning");
        write("blocking");
        commit(spanning);
        Region copy = mirror();
        copy.await("Progress", () -> has(copy, log -> log.endOffset() == 3 && log.uploadedEndOffset() == 1));
        source.cluster().nodes().forEach(SimulatedNode::kill);

        copy.cluster().nodes().forEach(this::loseDisk);
        copy.acceptLoss();
        scheduler.runFor(5_000);
        copy.promote(true);

        assertCommitAt(copy, 1);
    }

    @Test
    void aLoadedBackupStillKnowsWhereItsEpochsEnded() {
        source.createTopic(Map.of(TierConfigs.ENABLE, "true", "cleanup.policy", "compact"));
        source.writeBatches(30);
        scheduler.runFor(10_000);
        long uploaded = end(source);
        int epoch = leader(source).orElseThrow().endOffsetFor(Integer.MAX_VALUE).epoch();
        source.cluster().nodes().forEach(this::loseDisk);
        source.acceptLoss();
        source.await("Progress", () -> has(source, log -> log.endOffset() == uploaded));

        assertEquals(uploaded, leader(source).orElseThrow().endOfOlderEpoch(epoch));

        source.await("Progress", source.cluster()::isHealed);
        source.cluster().nodes().forEach(SimulatedNode::kill);
        sourceStore.setDown(true);
        source.cluster().nodes().forEach(SimulatedNode::restart);
        scheduler.runFor(30_000);
        assertEquals(-1, leader(source).orElseThrow().endOfOlderEpoch(epoch));
        sourceStore.setDown(false);
        scheduler.runUntil(
                "the next leader knows an end", () -> has(source, log -> log.endOfOlderEpoch(epoch) >= 0), 60_000);
        assertEquals(uploaded, leader(source).orElseThrow().endOfOlderEpoch(epoch));
    }

    @Test
    void aFullyEvictedMirrorGoesOnWhileItsStoreIsDown() {
        source.createTopic(TIERED);
        source.writeBatches(30);
        Region copy = mirror();
        copy.await(
                "Progress",
                () -> has(copy, log -> log.endOffset() == end(source) && log.localLogStartOffset() == log.endOffset()));

        copyStore.setDown(true);
        copy.cluster().nodes().forEach(SimulatedNode::kill);
        copy.cluster().nodes().forEach(SimulatedNode::restart);
        long evicted = end(source);
        source.writeBatches(30);

        assertTrue(end(source) > evicted);
        copy.await("OutageDelaysNoCopy", () -> has(copy, log -> log.endOffset() == end(source)));
    }

    private Region mirror() {
        Region copy = start('b', copyStore, source.cluster());
        configure(copy, TierConfigs.DEFAULT_ENABLE, "true");
        configure(copy, "log.local.retention.ms", "0");
        copy.linkFrom(source);
        return copy;
    }

    private static void configure(Region region, String key, String value) {
        region.call(
                Rpc.ALTER_CONFIG,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setCluster(true))
                        .putSet(key, value)
                        .build(),
                AlterConfigResponse::getError);
    }

    /** Opens a transaction with one record in the first partition. */
    private TransactionalProducer write(String name) {
        TransactionalProducer producer = source.call(
                        Rpc.INIT_TRANSACTIONS,
                        InitTransactionsRequest.newBuilder()
                                .setTransactionalId(name)
                                .setTimeoutMs(600_000)
                                .build(),
                        InitTransactionsResponse::getError)
                .getProducer();
        SimulatedClient client = new SimulatedClient(source.cluster(), name);
        BatchBuilder builder = new BatchBuilder(128, 128);
        builder.tryAppend(client.loop().clock().wallMs(), new byte[1], new byte[1], List.of());
        ByteBuffer batch = builder.build(producer.getProducerId(), (short) producer.getProducerEpoch(), 0);
        RecordBatch.of(batch).setTransactional();
        List<ErrorCode> result = new ArrayList<>();
        client.loop()
                .execute(() -> new RetryingCalls(source.cluster(), client)
                        .produce(name, source.partitions().get(0), ByteString.copyFrom(batch), result::add));
        source.await("Progress", () -> result.contains(ErrorCode.NONE));
        return producer;
    }

    private void commit(TransactionalProducer producer) {
        source.call(
                Rpc.END_TRANSACTION,
                EndTransactionRequest.newBuilder()
                        .setProducer(producer)
                        .setCommit(true)
                        .build(),
                EndTransactionResponse::getError);
    }

    private void loseDisk(SimulatedNode node) {
        node.kill();
        node.disk().replace(scheduler.rng("disks"));
        node.restart();
    }

    private static long end(Region region) {
        return leader(region).orElseThrow().endOffset();
    }

    private static boolean has(Region region, Predicate<ReplicaLog> condition) {
        return leader(region).filter(condition).isPresent();
    }

    private static Optional<ReplicaLog> leader(Region region) {
        List<ReplicaLog> found = new ArrayList<>();
        region.cluster()
                .nodes()
                .forEach(node -> node.forEachPartition(replica -> {
                    if (region.partitions().indexOf(replica.id()) == 0 && replica.role() == ReplicaState.LEADING) {
                        found.add(replica.log());
                    }
                }));
        return found.stream().findFirst();
    }

    private static void assertCommitAt(Region region, long offset) {
        region.await("SpanningTransactionsEnd", () -> has(region, log -> log.endOffset() > offset));
        List<RecordBatch> read = new ArrayList<>();
        region.cluster()
                .nodes()
                .forEach(node -> node.visitPartitions(replica -> {
                    if (has(region, log -> log == replica.log())) {
                        replica.log().read(offset, offset + 1, 1, new ReplicaLog.ReadCallback() {
                            @Override
                            public void onBatches(List<ByteBuffer> batches, long nextOffset) {
                                read.add(RecordBatch.of(batches.get(0)));
                            }

                            @Override
                            public void onError(ErrorCode code, String message) {
                                throw new AssertionError(message);
                            }
                        });
                    }
                }));
        region.await("Progress", () -> !read.isEmpty());
        assertTrue(TransactionMarker.is(read.get(0)) && TransactionMarker.isCommit(read.get(0)));
        assertEquals(TransactionMarker.NO_NUMBER, TransactionMarker.number(read.get(0)));
    }
}
