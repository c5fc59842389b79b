package io.lograft.server.cluster;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.Admin;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.QuorumChange;
import io.lograft.client.QuorumDescription.VoterDescription;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes: voters come, go and come back without their metadata, while every node keeps the options of the first day. */
@Tag("integration")
class QuorumChangeTest {
    private static final long SILENT_MS = 1_000;

    @TempDir
    private Path temp;

    @Test
    @Tag("long")
    void theQuorumOutlivesItsFounders() throws IOException {
        try (ThreeNodes nodes = new ThreeNodes(temp);
                NodeProcess fourth = new NodeProcess(4, temp.resolve("data-4"))) {
            nodes.start();
            startFourth(nodes, fourth);
            try (LograftClient client = LograftClient.connect(nodes.bootstrap() + "," + fourth.clientAddress())) {
                Admin admin = client.admin();
                change(admin, QuorumChange.add(4));
                awaitVoters(admin, List.of(1, 2, 3, 4));

                NodeProcess forgetful = nodes.node(1);
                forgetful.kill();
                ThreeNodes.delete(temp.resolve("data-1/metadata"));
                nodes.start(forgetful);
                assertFalse(forgetful.waitFor() == 0, "it may have voted, and does not know it any more");
                assertTrue(forgetful.log().contains("lograft quorum remove 1"), forgetful.log());
                change(admin, QuorumChange.remove(1));
                nodes.start(forgetful);
                nodes.awaitReady(forgetful);
                change(admin, QuorumChange.add(1));

                change(admin, QuorumChange.remove(2));
                awaitVoters(admin, List.of(1, 3, 4));
                nodes.node(2).stop();
                List<NodeProcess> rest = List.of(forgetful, nodes.node(3), fourth);
                rest.forEach(NodeProcess::kill);
                nodes.start(forgetful);
                nodes.start(nodes.node(3));
                startFourth(nodes, fourth);
                awaitVoters(admin, List.of(1, 3, 4));
                admin.createTopic(new NewTopic("afterwards", 1, 3)).join();
            }
        }
    }

    @Test
    void oneVoterBecomesThreeAndThreeBecomeAnotherOne() {
        try (ThreeNodes nodes = new ThreeNodes(temp)) {
            String founder = nodes.node(1).voter();
            for (NodeProcess node : nodes.all()) {
                node.start(founder);
                nodes.awaitReady(node);
            }
            try (LograftClient client = LograftClient.connect(nodes.bootstrap())) {
                Admin admin = client.admin();
                awaitVoters(admin, List.of(1));
                change(admin, QuorumChange.add(2));
                change(admin, QuorumChange.add(3));
                awaitVoters(admin, List.of(1, 2, 3));

                nodes.node(1).kill();
                await().atMost(ThreeNodes.PATIENCE).until(() -> isCreated(admin, "without-the-founder"));
                nodes.node(1).start(founder);
                nodes.awaitReady(nodes.node(1));
                awaitVoters(admin, List.of(1, 2, 3));

                change(admin, QuorumChange.remove(1));
                change(admin, QuorumChange.remove(2));
                awaitVoters(admin, List.of(3));
                nodes.node(1).stop();
                nodes.node(2).stop();
                await().atMost(ThreeNodes.PATIENCE).until(() -> isCreated(admin, "with-the-last-voter"));
            }
        }
    }

    private static boolean isCreated(Admin admin, String topic) {
        try {
            admin.createTopic(new NewTopic(topic, 1, 1)).join();
            return true;
        } catch (CompletionException notYet) {
            return notYet.getCause() instanceof LograftException why && why.code() == ErrorCode.TOPIC_EXISTS;
        }
    }

    private static void startFourth(ThreeNodes nodes, NodeProcess fourth) {
        fourth.start(nodes.all().stream().map(NodeProcess::voter).collect(Collectors.joining(",")));
        nodes.awaitReady(fourth);
    }

    private static void change(Admin admin, QuorumChange change) {
        await().atMost(ThreeNodes.PATIENCE)
                .until(() -> admin.alterQuorum(change).join().isEmpty());
    }

    private static void awaitVoters(Admin admin, List<Integer> wanted) {
        await().atMost(ThreeNodes.PATIENCE)
                .until(() -> admin.describeCluster().join().quorum().stream()
                        .anyMatch(quorum -> quorum.voters().stream()
                                .filter(voter -> voter.silentMs() < SILENT_MS)
                                .map(VoterDescription::id)
                                .toList()
                                .equals(wanted)));
    }
}
