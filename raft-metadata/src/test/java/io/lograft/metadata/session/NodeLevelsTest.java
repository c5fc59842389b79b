package io.lograft.metadata.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Address;
import io.lograft.base.LograftException;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNetServer;
import io.lograft.base.sim.SimNetwork;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.identity.QuorumBootstrap;
import io.lograft.metadata.identity.QuorumIdentity;
import io.lograft.metadata.identity.QuorumVoters;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.log.QuorumStatus;
import io.lograft.metadata.log.QuorumStatus.VoterStatus;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.v1.NodeFeatures;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the controller knows of voters that are no brokers. */
class NodeLevelsTest {
    private final SimScheduler scheduler = new SimScheduler(5);
    private final SimNetwork network = SimMember.network(scheduler);
    private final QuorumVoters voters = QuorumVoters.parse("1@node1:9094,2@node2:9094,3@node3:9094");

    private static final class Ignored implements QuorumBootstrap.Listener {
        @Override
        public void onIdentity(QuorumIdentity identity) {}

        @Override
        public void onOutsider(String why) {}

        @Override
        public void onNewLife() {}

        @Override
        public void onRefused(LograftException why) {}
    }

    private void startVoter(int id) {
        SimNode node = new SimNode(scheduler, "node" + id);
        Address address = SimMember.nodeAddress(id);
        SimNetServer server = network.server(node, address, List.of(node.newDataLoop("data")));
        QuorumBootstrap bootstrap = new QuorumBootstrap(
                id,
                voters,
                node.disk(),
                Path.of("/metadata"),
                network.net(node),
                node.newLoop("main"),
                node.rng("nonce"));
        bootstrap.serve(server, new Voter(id, new Address("node" + id, 9094), address));
        server.start();
        bootstrap.start("", new Ignored());
    }

    @Test
    void aVoterThatIsNoBrokerIsAskedAndOneThatIsDownStaysUnknown() {
        startVoter(2);
        scheduler.runFor(100);
        SimNode controller = new SimNode(scheduler, "node1");
        SimLoop loop = controller.newLoop("controller");
        NodeLevels levels = new NodeLevels(1, network.net(controller), loop);
        QuorumStatus quorum = new QuorumStatus(
                1,
                1,
                1,
                1,
                voters.ids().stream().map(id -> new VoterStatus(id, 1, 0)).toList(),
                List.of());
        List<NodeFeatures> nodes = new ArrayList<>();
        levels.ask(voters.all(), asked -> nodes.addAll(levels.nodes(ClusterImage.EMPTY, quorum, asked)));
        scheduler.runUntil("an answer", () -> !nodes.isEmpty(), 1_000);

        assertEquals(
                List.of(true, true, false),
                nodes.stream().map(NodeFeatures::getConnected).toList());
        assertEquals(FeatureLevel.NEWEST.number(), nodes.get(1).getNewestLevel());
        assertEquals(nodes.get(0).getRelease(), nodes.get(1).getRelease());

        // A broker counts only once it has registered with its new release.
        ClusterImage brokers = TestCluster.ofBrokers(2).image();
        assertEquals(
                List.of(false, false, false),
                levels.nodes(brokers, quorum, Map.of(2, nodes.get(1))).stream()
                        .map(NodeFeatures::getConnected)
                        .toList());
    }
}
