package io.lograft.server.lag;

import static io.lograft.metadata.image.TestImages.broker;
import static io.lograft.metadata.image.TestImages.cluster;
import static io.lograft.metadata.image.TestImages.leader;
import static io.lograft.metadata.image.TestImages.partitions;
import static io.lograft.metadata.image.TestImages.topic;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import com.google.protobuf.MessageLite;
import io.lograft.base.Address;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNetServer;
import io.lograft.base.sim.SimNetwork;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.metadata.image.TestImages;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.ListOffsetsPartition;
import io.lograft.proto.v1.ListOffsetsRequest;
import io.lograft.proto.v1.ListOffsetsResponse;
import io.lograft.proto.v1.ListOffsetsResult;
import io.lograft.server.FakeCoordinator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Two nodes lead the partitions of a topic; the first one coordinates groups that read it. */
class GroupLagTest {
    private static final TopicId FLIGHTS = new TopicId(1, 1);

    private final SimScheduler scheduler = new SimScheduler(20_261_217);
    private final SimNetwork network =
            new SimNetwork(scheduler, message -> ((MessageLite) message).getSerializedSize());
    private final SimNode node = new SimNode(scheduler, "host-1");
    private final SimNode other = new SimNode(scheduler, "host-2");
    private final SimLoop loop = node.newLoop("http");
    private final FakeCoordinator coordinator = new FakeCoordinator();
    private final TestImages history = new TestImages();
    private final long[] ends = {100, 1_000};
    private final long[] starts = {0, 0};
    private final long[] markers = {-1, -1};
    private int markerLookups;
    private GroupFigures figures;

    @Test
    void deletedRecordsAreNoLag() {
        coordinator.groups = List.of("readers");
        commit(10, 10);
        starts[0] = 100;
        starts[1] = 900;
        start(true, 100);
        look();
        look();
        assertEquals(
                new GroupFigures.Lag("readers", "flights", 0, 0, 0, 0, 90, false),
                figures.lags().get(0));
        assertEquals(100, figures.lags().get(1).records());
    }

    @Test
    void oneDeletedRecordIsCountedAndADeletedMarkerIsNot() {
        coordinator.groups = List.of("readers");
        commit(99, 999);
        markers[1] = 999;
        start(true, 100);
        look();
        look();
        assertEquals(List.of(0L, 0L), deleted());
        starts[0] = 100;
        starts[1] = 1_000;
        markers[1] = -1;
        look();
        assertEquals(List.of(1L, 0L), deleted());
        starts[1] = ends[1] = 1_001;
        look();
        assertEquals(List.of(1L, 1L), deleted());
        assertEquals(2, markerLookups);
    }

    @Test
    void anOffsetThatWasDeletedBeforeAnyLookMayHaveBeenARecord() {
        coordinator.groups = List.of("readers");
        commit(99, 1_000);
        starts[0] = 100;
        start(true, 100);
        look();
        assertEquals(List.of(1L, 0L), deleted());
    }

    @Test
    void aGroupIsAsFarBehindAsItsPartitionsTogetherAndAsLateAsTheLatest() {
        coordinator.groups = List.of("readers");
        commit(100, 1_000);
        start(false, 100);
        look();
        assertEquals(List.of(new GroupFigures.Lag("readers", "flights", -1, 0, 0, 0, 0, false)), figures.lags());
        assertEquals(Map.of("readers", 1), figures.members());
        ends[0] = 150;
        ends[1] = 1_007;
        look();
        GroupFigures.Lag lag = figures.lags().get(0);
        assertEquals(57, lag.records());
        assertEquals(10, Math.round(lag.ms() / 1_000.0));
        commit(150, 1_007);
        look();
        assertEquals(0, figures.lags().get(0).records());
    }

    @Test
    void eachPartitionForItselfIfThatIsWanted() {
        coordinator.groups = List.of("readers");
        commit(90, 900);
        start(true, 100);
        look();
        assertEquals(
                List.of(10L, 100L),
                figures.lags().stream().map(GroupFigures.Lag::records).toList());
        assertEquals(1, figures.lags().get(1).partition());
    }

    @Test
    void theLastGroupsByNameAreLeftOutWhereThereAreTooMany() {
        coordinator.groups = List.of("a", "b", "c", "d");
        commit(100, 1_000);
        start(false, 3);
        look();
        assertEquals(
                List.of("a", "b", "c"),
                figures.lags().stream().map(GroupFigures.Lag::group).toList());
        assertEquals(1, figures.leftOut());
        assertEquals(4, figures.groups());
    }

    @Test
    void aLeaderThatDoesNotAnswerLeavesItsLagUnknownAndNothingStops() {
        coordinator.groups = List.of("readers");
        commit(50, 900);
        start(true, 100);
        other.kill();
        look();
        scheduler.runFor(5_000);
        assertEquals(
                List.of(0, 1),
                figures.lags().stream().map(GroupFigures.Lag::unknownPartitions).toList());
        coordinator.groups = List.of();
        figures = null;
        look();
        assertNull(figures, "the last figures stay while the node takes over");
        coordinator.groups = List.of("readers");
        look();
        assertEquals(50, figures.lags().get(0).records());
    }

    @Test
    void theLagStaysWhenALeaderIsLost() {
        coordinator.groups = List.of("readers");
        commit(100, 900);
        start(false, 100);
        look();
        other.kill();
        look();
        look();
        assertEquals(100, figures.lags().get(0).records());
        assertEquals(1, figures.lags().get(0).unknownPartitions());
    }

    @Test
    void aMemberWithoutACommitHasAnUnknownLagUnlessItsPartitionIsEmpty() {
        coordinator.groups = List.of("readers");
        coordinator.assigned = List.of(new TopicIdPartition(FLIGHTS, 0), new TopicIdPartition(FLIGHTS, 1));
        starts[0] = ends[0];
        start(false, 100);
        look();
        assertEquals(List.of(new GroupFigures.Lag("readers", "flights", -1, 0, 0, 1, 0, true)), figures.lags());
    }

    @Test
    void aPartitionInWhichAStoppedGroupHasNoOffsetHasAnUnknownLag() {
        coordinator.groups = List.of("readers");
        commit(100, 1_000);
        coordinator.offsets = coordinator.offsets.subList(0, 1);
        start(false, 100);
        look();
        assertEquals(1, figures.lags().get(0).unknownPartitions());
    }

    @Test
    void anOffsetBeyondTheEndHasAnUnknownLag() {
        coordinator.groups = List.of("readers");
        commit(5_000, 1_000);
        start(false, 100);
        look();
        assertEquals(1, figures.lags().get(0).unknownPartitions());
    }

    private void start(boolean ofPartitions, int lagsMax) {
        serve(node, 1);
        serve(other, 2);
        history.step(
                cluster(), broker(1, "a"), broker(2, "b"), topic(FLIGHTS, "flights"), partitions(FLIGHTS, 2, 1, 2));
        history.step(leader(FLIGHTS, 1, 2, 1, 2));
        GroupLag lag = new GroupLag(
                coordinator,
                history::image,
                network.net(node),
                loop,
                () -> new LagSettings(ofPartitions, lagsMax),
                taken -> figures = taken);
        loop.execute(lag::start);
    }

    private void serve(SimNode host, int id) {
        SimNetServer server = network.server(host, new Address("host-" + id, 9093), List.of(host.newLoop("data")));
        server.serve(Rpc.LIST_OFFSETS, (request, peer, on, reply) -> reply.reply(answer(request)));
        server.start();
    }

    private ListOffsetsResponse answer(ListOffsetsRequest request) {
        ListOffsetsResponse.Builder response = ListOffsetsResponse.newBuilder();
        request.getPartitionsList()
                .forEach(asked -> response.addResults(ListOffsetsResult.newBuilder()
                        .setTopicId(asked.getTopicId())
                        .setPartition(asked.getPartition())
                        .setOffset(offsets(asked)[asked.getPartition()])));
        return response.build();
    }

    private long[] offsets(ListOffsetsPartition asked) {
        if (asked.getTrailingMarker()) {
            markerLookups++;
            return markers;
        }
        return asked.getEarliest() ? starts : ends;
    }

    private List<Long> deleted() {
        return figures.lags().stream().map(GroupFigures.Lag::deleted).toList();
    }

    private void look() {
        scheduler.runFor(GroupLag.INTERVAL_MS + 100);
    }

    private void commit(long first, long second) {
        coordinator.offsets = List.of(offset(0, first), offset(1, second));
    }

    private static GroupOffset offset(int partition, long offset) {
        return new GroupOffset(new TopicIdPartition(FLIGHTS, partition), offset, -1, "", 0);
    }
}
