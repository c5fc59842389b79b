package io.lograft.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.client.Admin;
import io.lograft.client.BrokerDescription;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.QuorumChange;
import io.lograft.client.QuorumDescription.VoterDescription;
import io.lograft.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes between one voter and two, where each needs the other, with an outage at the worst moment. */
@Tag("integration")
class VoterTest {
    private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";
    private static final String REQUEST_VOTE = "RaftServerImpl.requestVote";
    private static final String BEFORE_REPLY = APPEND_ENTRIES + ".logComplete";

    /** Long enough for the leader to step down twice. */
    private static final Duration OUTAGE = Duration.ofSeconds(4);

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    private final List<Integer> ports = FreePorts.of(8);
    private volatile Long outageBeganNanos;

    @AfterEach
    void heal() {
        List.of(APPEND_ENTRIES, BEFORE_REPLY, REQUEST_VOTE).forEach(CodeInjectionForTesting::remove);
    }

    /** The outage begins after the heartbeat that starts the new voter's election timer. */
    @Test
    void aNewVoterThatTimesOutBeforeItReceivesItsConfigurationStillJoins() throws NodeFailure {
        try (EmbeddedNode first = start(1);
                EmbeddedNode second = start(2);
                LograftClient client =
                        LograftClient.connect(first.clientAddress().toString())) {
            beforeOutage(request -> {
                if (changesVoters(request)) {
                    throw new IllegalStateException("delayed (injected)");
                }
                return !request.getInitializing() && request.getEntriesCount() == 0;
            });

            change(client.admin(), QuorumChange.add(2), this::outageIsOver);

            assertEquals(List.of(1, 2), votersAfterWrite(client.admin()));
            second.refuseIfEnded();
        }
    }

    /** The outage begins when the leaving voter has the joint configuration, in which the other still needs its vote. */
    @Test
    void aLeavingVoterVotesUntilItsRemovalIsCommitted() throws NodeFailure {
        try (EmbeddedNode first = start(1);
                EmbeddedNode second = start(2);
                LograftClient client =
                        LograftClient.connect(first.clientAddress().toString())) {
            change(client.admin(), QuorumChange.add(2), () -> true);
            beforeOutage(VoterTest::changesVoters);
            CodeInjectionForTesting.put(REQUEST_VOTE, (local, remote, arguments) -> failDuringOutage());
            CodeInjectionForTesting.put(BEFORE_REPLY, (local, remote, arguments) -> {
                if (outageBeganNanos != null) {
                    await("the leader to step down").until(() -> outageHasLasted(OUTAGE.dividedBy(3)));
                }
                return false;
            });

            change(client.admin(), QuorumChange.remove(2), this::outageIsOver);

            assertEquals(List.of(1), votersAfterWrite(client.admin()));
            second.refuseIfEnded();
        }
    }

    private static void change(Admin admin, QuorumChange change, BooleanSupplier alsoUntil) {
        await().atMost(PATIENCE)
                .ignoreException(CompletionException.class)
                .until(() -> admin.alterQuorum(change).join().isEmpty() && alsoUntil.getAsBoolean());
    }

    private static List<Integer> votersAfterWrite(Admin admin) {
        // On a busy machine, the brokers may miss their session timeout when they look for the new controller.
        await().atMost(PATIENCE)
                .until(() -> admin.describeCluster().join().brokers().stream().noneMatch(BrokerDescription::fenced));
        admin.createTopic(new NewTopic("afterwards", 1, 2)).join();
        return admin.describeCluster().join().quorum().stream()
                .flatMap(quorum -> quorum.voters().stream())
                .map(VoterDescription::id)
                .toList();
    }

    private EmbeddedNode start(int id) throws NodeFailure {
        List<Integer> own = ports.subList(4 * id - 4, 4 * id);
        EmbeddedNode node = EmbeddedNode.of(Map.of(
                "node.id", String.valueOf(id),
                "data.dir", directory.resolve("node-" + id).toString(),
                "quorum.voters", "1@127.0.0.1:" + ports.get(2) + "/" + ports.get(1),
                "client.port", own.get(0).toString(),
                "node.port", own.get(1).toString(),
                "raft.port", own.get(2).toString(),
                "http.port", own.get(3).toString()));
        node.start();
        node.awaitService(PATIENCE);
        return node;
    }

    private static boolean changesVoters(AppendEntriesRequestProto request) {
        return request.getEntriesList().stream()
                .anyMatch(entry -> entry.getConfigurationEntry().getOldPeersCount() > 0);
    }

    /** Delivers appends up to the first that matches, then none for the length of the outage. */
    private void beforeOutage(Predicate<AppendEntriesRequestProto> isLast) {
        CodeInjectionForTesting.put(APPEND_ENTRIES, (local, remote, arguments) -> {
            if (outageBeganNanos == null && isLast.test((AppendEntriesRequestProto) arguments[1])) {
                outageBeganNanos = System.nanoTime();
                return false;
            }
            return failDuringOutage();
        });
    }

    private boolean failDuringOutage() {
        if (outageBeganNanos != null && !outageIsOver()) {
            throw new IllegalStateException("partitioned (injected)");
        }
        return false;
    }

    private boolean outageIsOver() {
        return outageHasLasted(OUTAGE);
    }

    private boolean outageHasLasted(Duration time) {
        Long began = outageBeganNanos;
        return began != null && System.nanoTime() - began > time.toNanos();
    }
}
