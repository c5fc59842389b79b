package io.lograft.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.real.FreePorts;
import io.lograft.client.Admin;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.QuorumChange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class VoterTest {
    private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @AfterEach
    void heal() {
        CodeInjectionForTesting.remove(APPEND_ENTRIES);
    }

    /** Two voters need each other, so the cluster has no controller until the new one is back. */
    @Test
    void aNewVoterThatTimesOutBeforeItReceivesItsConfigurationStillJoins() throws NodeFailure {
        List<Integer> ports = FreePorts.of(8);
        String founder = "1@127.0.0.1:" + ports.get(2) + "/" + ports.get(1);
        Outage outage = new Outage();
        CodeInjectionForTesting.put(APPEND_ENTRIES, outage);
        try (EmbeddedNode first = start(1, founder, ports.subList(0, 4));
                EmbeddedNode second = start(2, founder, ports.subList(4, 8));
                LograftClient client =
                        LograftClient.connect(first.clientAddress().toString())) {
            Admin admin = client.admin();

            await().atMost(PATIENCE)
                    .ignoreException(CompletionException.class)
                    .until(() -> admin.alterQuorum(QuorumChange.add(2)).join().isEmpty() && outage.isOver());

            admin.createTopic(new NewTopic("afterwards", 1, 2)).join();
            assertTrue(admin.describeCluster().join().quorum().stream()
                    .anyMatch(quorum -> quorum.voters().size() == 2));
            second.refuseIfEnded();
        }
    }

    private EmbeddedNode start(int id, String voters, List<Integer> ports) throws NodeFailure {
        EmbeddedNode node = EmbeddedNode.of(Map.of(
                "node.id", String.valueOf(id),
                "data.dir", directory.resolve("node-" + id).toString(),
                "quorum.voters", voters,
                "client.port", ports.get(0).toString(),
                "node.port", ports.get(1).toString(),
                "raft.port", ports.get(2).toString(),
                "http.port", ports.get(3).toString()));
        node.start();
        node.awaitService(PATIENCE);
        return node;
    }

    /** Lets through the heartbeat that starts the new member's election timer, then nothing for several timeouts. */
    private static final class Outage implements CodeInjectionForTesting.Code {
        private static final Duration LENGTH = Duration.ofSeconds(4);

        private Long beganNanos;

        @Override
        public synchronized boolean execute(Object local, Object remote, Object... arguments) {
            AppendEntriesRequestProto request = Arrays.stream(arguments)
                    .filter(AppendEntriesRequestProto.class::isInstance)
                    .map(AppendEntriesRequestProto.class::cast)
                    .findFirst()
                    .orElseThrow();
            boolean addsMember = request.getEntriesList().stream()
                    .anyMatch(entry -> entry.getConfigurationEntry().getPeersCount() > 1);
            boolean catchingUp = beganNanos == null && request.getInitializing() && !addsMember;
            if (catchingUp || isOver()) {
                return false;
            }
            if (beganNanos == null && request.getEntriesCount() == 0) {
                beganNanos = System.nanoTime();
                return false;
            }
            throw new IllegalStateException("partitioned (injected)");
        }

        synchronized boolean isOver() {
            return beganNanos != null && System.nanoTime() - beganNanos > LENGTH.toNanos();
        }
    }
}
