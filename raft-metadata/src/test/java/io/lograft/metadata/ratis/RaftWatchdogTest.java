package io.lograft.metadata.ratis;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.metadata.log.TestEntries;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.CertifiedKey;
import io.lograft.security.tls.KeyFile;
import io.lograft.security.tls.NodeSubject;
import io.lograft.security.tls.NodeTls;
import io.lograft.security.tls.Tls;
import io.lograft.security.tls.TlsFiles;
import io.lograft.security.tls.TlsMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
class RaftWatchdogTest {
    private static final RaftOptions OPTIONS = new RaftOptions("127.0.0.1", 1, 250, 500, 1_000, 1_000, 600_000, 5_000);
    private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";
    private static final String REQUEST_VOTE = "RaftServerImpl.requestVote";
    private static final String START_ELECTION = "RaftServerImpl.startLeaderElection";

    @TempDir
    Path directory;

    /** Also shows that Ratis reads the timeouts that the watchdog changes. */
    @Test
    void aFollowerBacksOffWhenItsSilentLeaderProvesAlive() {
        try (RatisTestQuorum quorum = RatisTestQuorum.of(directory, 3)) {
            int follower = TestEntries.applied(quorum, quorum.ids(), "k", "v") % 3 + 1;
            CodeInjectionForTesting.put(APPEND_ENTRIES, (local, remote, arguments) -> {
                if (RatisVoters.nodeIdOf((RaftPeerId) local) == follower) {
                    throw new IllegalStateException("lost (injected)");
                }
                return false;
            });
            try {
                // It starts at 1,500 ms.
                quorum.await("a longer timeout", () -> quorum.ratis(follower).electionTimeoutMaxMs() > 1_500);
            } finally {
                CodeInjectionForTesting.remove(APPEND_ENTRIES);
            }
        }
    }

    /** Its timeouts are still those of the start. */
    @Test
    void aLeaderKnowsThatItIsCutOffBeforeItStepsDown() {
        try (RatisTestQuorum quorum = new RatisTestQuorum(directory, 3, OPTIONS)) {
            int leader = TestEntries.applied(quorum, quorum.ids(), "k", "v");
            quorum.await(
                    "contact with the majority", () -> !quorum.ratis(leader).isCutOff());
            quorum.ids().stream()
                    .filter(id -> id != leader)
                    .forEach(id -> quorum.ratis(id).abandon());
            quorum.await("the leader to be cut off", () -> quorum.ratis(leader).isCutOff());
        }
    }

    /** Ratis checks for a majority only after an election timeout without an append. */
    @Test
    void aLeaderWithoutAMajorityStepsDownAlthoughEntriesKeepArriving() {
        try (RatisTestQuorum quorum = new RatisTestQuorum(directory, 3, OPTIONS)) {
            int id = TestEntries.applied(quorum, quorum.ids(), "k", "v");
            quorum.await(
                    "all to have the entry",
                    () -> quorum.ids().stream()
                            .allMatch(each ->
                                    quorum.heard(each).image().clusterConfigs().containsKey("k")));
            RatisMetadataLog leader = quorum.ratis(id);
            byte[] entry = TestEntries.setting(leader.leadership().term(), 0, "k", "w");
            CodeInjectionForTesting.put(APPEND_ENTRIES, (local, remote, arguments) -> {
                throw new IllegalStateException("lost (injected)");
            });
            CodeInjectionForTesting.put(REQUEST_VOTE, (local, remote, arguments) -> {
                if (!local.equals(remote)) {
                    throw new IllegalStateException("lost (injected)");
                }
                return false;
            });
            try {
                await().atMost(Duration.ofSeconds(30)).until(() -> {
                    leader.append(entry, outcome -> {});
                    return leader.leadership().leaderId() != id;
                });
            } finally {
                CodeInjectionForTesting.remove(APPEND_ENTRIES);
                CodeInjectionForTesting.remove(REQUEST_VOTE);
            }
        }
    }

    /** No broker reports the death, and the timeouts are still those of the start. */
    @Test
    void followersFindOutThemselvesThatTheLeaderIsGone() {
        AtomicBoolean shortcut = new AtomicBoolean();
        CodeInjectionForTesting.put(START_ELECTION, (local, remote, arguments) -> shortcut.getAndSet(true));
        try (RatisTestQuorum quorum = new RatisTestQuorum(directory, 3, OPTIONS)) {
            int leader = TestEntries.applied(quorum, quorum.ids(), "k", "v");
            List<Integer> rest =
                    quorum.ids().stream().filter(id -> id != leader).toList();
            quorum.await(
                    "all to have the entry",
                    () -> rest.stream()
                            .allMatch(id ->
                                    quorum.heard(id).image().clusterConfigs().containsKey("k")));
            quorum.ratis(leader).abandon();
            quorum.awaitLeader(rest);
            assertTrue(shortcut.get());
        } finally {
            CodeInjectionForTesting.remove(START_ELECTION);
        }
    }

    @Test
    void handshakesThatTakeLongerThanTheSilenceLimitComplete() throws IOException {
        try (DeafRelay relay = new DeafRelay()) {
            relay.delayHandshakes(2_500);
            try (RatisTestQuorum quorum = new RatisTestQuorum(directory, 2, OPTIONS, relay::before, nodeTls())) {
                quorum.awaitLeader(quorum.ids());
            }
        }
    }

    /** A new leader steps down if the handshake for its heartbeats takes longer than the election timeout. */
    @Test
    void followersOpenTheirHeartbeatConnectionsBeforeAnElection() throws IOException {
        try (DeafRelay relay = new DeafRelay();
                RatisTestQuorum quorum = new RatisTestQuorum(directory, 3, OPTIONS, relay::before)) {
            quorum.await(
                    "two connections from each other voter to both followers",
                    () -> quorum.voters().all().stream()
                                    .filter(voter ->
                                            relay.openConnectionsTo(voter.raft().port()) >= 4)
                                    .count()
                            >= 2);
        }
    }

    private static NodeTls nodeTls() {
        CertificateAuthority ca = CertificateAuthority.create(Duration.ofDays(1));
        CertifiedKey node = ca.issueNode("node", List.of("127.0.0.1"), Duration.ofDays(1));
        Tls tls = Tls.load(new TlsFiles(
                KeyFile.ofPem("ca", ca.own().certificatePem()),
                KeyFile.ofPem("certificate", node.certificatePem()),
                KeyFile.ofPem("key", node.keyPem())));
        return new NodeTls(tls.requiring(NodeSubject.DEFAULT), NodeSubject.DEFAULT, TlsMode.REQUIRE);
    }
}
