package io.lograft.torture.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.proto.v1.CreateLinkResponse;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.DeleteGroupRequest;
import io.lograft.proto.v1.DeleteGroupResponse;
import io.lograft.proto.v1.DescribeLinksRequest;
import io.lograft.proto.v1.DescribeLinksResponse;
import io.lograft.proto.v1.MirrorTopic;
import io.lograft.proto.v1.PromoteLinkRequest;
import io.lograft.proto.v1.PromoteLinkResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a link copies, what it says that it leaves out, and which deletions it follows. */
class LinkScopeTest {
    private static final String HEARTBEATS = "__debezium-heartbeat.shop";

    private final SimScheduler scheduler = new SimScheduler(3);
    private final Region source = new Region(SimulatedCluster.linked(scheduler, "a", null), 'a');
    private final Region copy = new Region(SimulatedCluster.linked(scheduler, "b", source.cluster()), 'b');

    @BeforeEach
    void start() {
        scheduler.afterEachEvent(() -> {
            source.invariants().check();
            copy.invariants().check();
        });
        source.start();
        copy.start();
        source.createTopic();
        source.writeBatches(10);
        copy.invariants().mirrors(source.ledgers()::get);
    }

    @Test
    void aPatternCopiesATopicThatBeginsWithTwoUnderscores() {
        create(source, HEARTBEATS);
        assertEquals(List.of("topic '__consumer_offsets' is left out"), heads(link("__debezium.*|__consumer_offsets")));
        assertEquals(
                List.of(HEARTBEATS),
                promote().getTopicsList().stream().map(MirrorTopic::getName).toList());
    }

    @Test
    void aWildcardLeavesOutATopicThatBeginsWithTwoUnderscores() {
        create(source, HEARTBEATS);
        List<String> leftOut = List.of("topic '" + HEARTBEATS + "' is left out");
        assertEquals(leftOut, heads(link(".*")));
        assertEquals(leftOut, heads(promote().getWarningsList()));
        assertNull(copy.cluster().newestImage().topic(HEARTBEATS));
    }

    @Test
    void oneRoundDeletesNoOffset() {
        copyGroups("again");
        deleteGroup("again");
        scheduler.runFor(1_990);
        assertEquals(1, copy.committed("again"));
        copy.await("Progress", () -> copy.committed("again") == -1);
    }

    @Test
    void createAndPromoteNameWhatTheyLeaveOut() {
        create(source, HEARTBEATS);
        create(source, "taken");
        create(copy, "taken");
        assertEquals(List.of("topic '" + HEARTBEATS + "' is left out", "topic 'taken'"), heads(link("")));
        assertEquals(
                List.of("topic 'taken' is left out", "topic '" + HEARTBEATS + "' is left out"),
                heads(promote().getWarningsList()));
        assertNull(copy.cluster().newestImage().topic(HEARTBEATS));
    }

    @Test
    void aDeletedGroupFollowsUnlessItHasMoved() {
        copyGroups("again", "moved");
        copy.commit("moved", 2);
        deleteGroup("again");
        deleteGroup("moved");
        copy.await("Progress", () -> copy.committed("again") == -1);
        promote();
        assertEquals(2, copy.committed("moved"));
    }

    @Test
    void aPromotionFollowsADeletionThatNoRoundHasSeen() {
        copyGroups("again");
        copy.alterLink(AlterLinkRequest.newBuilder().setPaused(true));
        scheduler.runFor(3_000);
        deleteGroup("again");
        copy.alterLink(AlterLinkRequest.newBuilder().setPaused(false));
        promote();
        assertEquals(-1, copy.committed("again"));
    }

    @Test
    void aDeletedTopicLeavesItsRecordsAndOffsetsAndIsReported() {
        copyGroups("readers");
        List<Long> ends = copy.ends();
        source.deleteTopic();
        scheduler.runFor(10_000);
        assertEquals(ends, copy.ends());
        assertEquals(1, copy.committed("readers"));
        String problems = copy.call(
                        Rpc.DESCRIBE_LINKS, DescribeLinksRequest.getDefaultInstance(), DescribeLinksResponse::getError)
                .getLinks(0)
                .getProblemsList()
                .toString();
        assertTrue(problems.contains("is deleted at the source"), problems);
    }

    @Test
    void aFailingSourceDeletesNoOffset() {
        copyGroups("readers");
        for (SimulatedNode node : source.cluster().nodes()) {
            node.kill();
            scheduler.runFor(8_000);
            assertEquals(1, copy.committed("readers"));
        }
    }

    @Test
    void aNodeWithOldMetadataDoesNotCallALinkUnknown() {
        List<SimulatedNode> nodes = copy.cluster().nodes();
        int behind = nodes.get(0).id() == copy.cluster().quorum().leader() ? 1 : 0;
        nodes.forEach(other -> copy.cluster().network().cut(nodes.get(behind).node(), other.node()));
        link("");

        SimulatedClient client = new SimulatedClient(copy.cluster(), "operator");
        List<ErrorCode> codes = new ArrayList<>();
        client.loop()
                .execute(() -> client.net()
                        .call(
                                copy.cluster().clientAddresses().get(behind),
                                Rpc.PROMOTE_LINK,
                                PromoteLinkRequest.newBuilder().setName("link").build(),
                                10_000,
                                client.loop(),
                                new CallHandler<>() {
                                    @Override
                                    public void onReply(PromoteLinkResponse reply) {
                                        codes.add(ErrorCode.of(reply.getError().getCodeValue()));
                                    }

                                    @Override
                                    public void onFailure(Closed cause) {
                                        codes.add(ErrorCode.UNREACHABLE);
                                    }
                                }));
        scheduler.runUntil("the node responds", () -> !codes.isEmpty(), 20_000);
        assertEquals(List.of(ErrorCode.NO_CONTROLLER), codes);
    }

    private static void create(Region region, String topic) {
        region.call(
                Rpc.CREATE_TOPIC,
                CreateTopicRequest.newBuilder().setName(topic).setPartitions(1).build(),
                CreateTopicResponse::getError);
    }

    /** Returns the warnings. */
    private List<String> link(String topics) {
        ClusterLink.Builder link = ClusterLink.newBuilder()
                .setName("link")
                .setTopics(topics)
                .setBootstrapServers(source.cluster().clientAddresses().stream()
                        .map(Address::toString)
                        .collect(Collectors.joining(",")));
        return copy.call(
                        Rpc.CREATE_LINK,
                        CreateLinkRequest.newBuilder().setLink(link).build(),
                        CreateLinkResponse::getError)
                .getWarningsList();
    }

    private static List<String> heads(List<String> warnings) {
        return warnings.stream().map(warning -> warning.replaceFirst(":.*", "")).toList();
    }

    private PromoteLinkResponse promote() {
        PromoteLinkResponse response = copy.call(
                Rpc.PROMOTE_LINK,
                PromoteLinkRequest.newBuilder().setName("link").build(),
                PromoteLinkResponse::getError);
        assertEquals("", response.getError().getMessage());
        return response;
    }

    private void copyGroups(String... groups) {
        List.of(groups).forEach(group -> source.commit(group, 1));
        link("");
        copy.await("Progress", () -> copy.ends().equals(source.ends()));
        List.of(groups).forEach(group -> copy.await("Progress", () -> copy.committed(group) == 1));
    }

    private void deleteGroup(String group) {
        source.call(
                Rpc.DELETE_GROUP,
                DeleteGroupRequest.newBuilder().setGroup(group).build(),
                DeleteGroupResponse::getError);
    }
}
