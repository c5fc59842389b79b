package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.image.LostData;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.server.bridge.DirectoryMarks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** All three nodes lose data at once, which the random fault plans avoid. */
@NullMarked
@ParameterizedClass
@ValueSource(longs = {1, 3, 5})
class LostDataTest {
    private static final long PATIENCE_MS = 10_000;

    private final SimScheduler scheduler;
    private final SimRng rng;
    private final SimulatedCluster cluster;
    private final Region region;

    LostDataTest(long seed) {
        scheduler = new SimScheduler(seed);
        rng = scheduler.rng("disks");
        cluster = new SimulatedCluster(scheduler, false);
        region = new Region(cluster, 'l');
        region.start();
    }

    @Test
    void unmountedDisksLeadNothingAndReturnWhole() {
        region.createTopic();
        region.writeBatches(30);
        List<Long> ends = leaderEnds();
        cluster.nodes().forEach(node -> node.crash(rng));
        List<SimulatedDisk.Copy> disks = copies();

        restartAll(node -> node.disk().replace(rng));
        assertWaits();
        restartAll(node -> {});
        assertWaits();

        restartAll(node -> node.disk().replaceBy(disks.get(node.id() - 1), rng));
        region.await("Progress", cluster::isHealed);
        assertEquals(ends, leaderEnds());
    }

    @Test
    void oneOriginalDiskIsEnough() {
        region.createTopic();
        region.writeBatches(30);
        List<Long> ends = leaderEnds();
        cluster.nodes().forEach(SimulatedNode::kill);
        List<SimulatedDisk.Copy> disks = copies();
        restartAll(node -> node.disk().replace(rng));
        assertWaits();

        SimulatedNode last =
                cluster.nodes().get(topic().partition(0).lastKnownElr().get(0) - 1);
        last.kill();
        last.disk().replaceBy(disks.get(last.id() - 1), rng);
        last.restart();
        region.await("Progress", () -> topic().partition(0).isr().size() == 3);
        assertEquals(ends.get(0), leaderEnds().get(0));
    }

    @Test
    void snapshotsOfRunningNodesLeadOnlyOnceTheLossIsAccepted() {
        region.createTopic();
        region.writeBatches(10);
        List<Long> older = leaderEnds();
        List<SimulatedDisk.Copy> disks = copies();
        region.writeBatches(20);
        scheduler.runFor(2 * DirectoryMarks.INTERVAL_MS);

        restartAll(node -> node.disk().replaceBy(disks.get(node.id() - 1), rng));
        assertWaits();

        region.acceptLoss();
        region.await("Progress", cluster::isHealed);
        assertEquals(older, leaderEnds());
    }

    @Test
    void powerCutsNeedNoOperatorWithEitherFlush() {
        region.createTopic(Map.of("flush", "async"));
        for (int cut = 0; cut < 4; cut++) {
            region.writeBatches(10);
            cluster.nodes().forEach(node -> node.crash(rng));
            cluster.nodes().forEach(SimulatedNode::restart);
            region.await("Progress", cluster::isHealed);
        }
        assertFalse(LostData.awaitsOperator(topic().configs(), topic().partition(0)));
    }

    @Test
    void aTopicFromAnOutageHasThreeReplicasAfterIt() {
        SimulatedNode absent = cluster.nodes().get(2);
        absent.kill();
        region.await("Progress", () -> cluster.newestImage().broker(absent.id()).fenced());
        region.call(
                Rpc.CREATE_TOPIC,
                CreateTopicRequest.newBuilder()
                        .setName(Workload.TOPIC)
                        .setPartitions(Region.PARTITIONS)
                        .build(),
                CreateTopicResponse::getError);
        region.writeBatches(10);
        absent.restart();
        region.await("Progress", cluster::isHealed);
        topic().partitions()
                .forEach(partition -> assertEquals(3, partition.isr().size()));
    }

    private List<SimulatedDisk.Copy> copies() {
        return cluster.nodes().stream().map(node -> node.disk().copy()).toList();
    }

    private void restartAll(Consumer<SimulatedNode> whileDown) {
        cluster.nodes().stream().filter(node -> node.node().isAlive()).forEach(SimulatedNode::kill);
        cluster.nodes().forEach(whileDown);
        cluster.nodes().forEach(SimulatedNode::restart);
        region.await(
                "Progress", () -> cluster.nodes().stream().allMatch(node -> node.isInService(cluster.newestImage())));
    }

    private void assertWaits() {
        scheduler.runFor(PATIENCE_MS);
        for (PartitionImage partition : topic().partitions()) {
            assertTrue(LostData.awaitsOperator(topic().configs(), partition), partition::toString);
        }
    }

    /** By partition; -1 without a leader. */
    private List<Long> leaderEnds() {
        List<Long> ends = new ArrayList<>();
        for (int index = 0; index < Region.PARTITIONS; index++) {
            PartitionImage partition = topic().partition(index);
            ends.add(
                    partition.hasLeader()
                            ? cluster.nodes()
                                    .get(partition.leader() - 1)
                                    .disk()
                                    .durableEnd(region.partitions().get(index))
                            : -1);
        }
        return ends;
    }

    private TopicImage topic() {
        return cluster.newestImage().topic(Workload.TOPIC);
    }
}
