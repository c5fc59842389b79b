package io.lograft.metadata.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.metadata.log.AppendOutcome;
import io.lograft.metadata.log.TestEntries;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The two survivors of a dead leader elect its successor in one term, also when Raft's own timeouts interfere. */
@Tag("integration")
final class FastElectionTest {
    /** No timeout may expire while the leader closes, which takes up to 3 s after an injected failure. */
    private static final RaftOptions PATIENT =
            new RaftOptions("127.0.0.1", 1, 6_000, 12_000, 1_000, 1_000, 600_000, 5_000);

    private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";
    private static final String REQUEST_VOTE = "RaftServerImpl.requestVote";
    private static final String START_ELECTION = "RaftServerImpl.startLeaderElection";

    private final CompletableFuture<Integer> firstToStand = new CompletableFuture<>();
    private RatisTestQuorum quorum;
    private int leader;
    private int lower;
    private int higher;
    private long term;

    @BeforeEach
    void electALeader(@TempDir Path directory) throws ReflectiveOperationException {
        Set<Integer> asked = ConcurrentHashMap.newKeySet();
        CodeInjectionForTesting.put(REQUEST_VOTE, (local, remote, arguments) -> asked.add(idOf(remote)));
        quorum = new RatisTestQuorum(directory, 3, PATIENT);
        expireElectionTimeout(1);
        leader = TestEntries.applied(quorum, quorum.ids(), "k", "v");
        List<Integer> survivors =
                quorum.ids().stream().filter(id -> id != leader).toList();
        lower = survivors.get(0);
        higher = survivors.get(1);
        term = quorum.log(leader).leadership().term();
        quorum.await(
                "both to have the entry",
                () -> survivors.stream()
                        .allMatch(
                                id -> quorum.heard(id).image().clusterConfigs().containsKey("k")));
        quorum.await("their watchdogs to see the leader, and to probe each other", () -> asked.containsAll(survivors));
        CodeInjectionForTesting.remove(REQUEST_VOTE);
        CodeInjectionForTesting.put(START_ELECTION, (local, remote, arguments) -> firstToStand.complete(idOf(local)));
    }

    @AfterEach
    void stop() {
        List.of(APPEND_ENTRIES, REQUEST_VOTE, START_ELECTION).forEach(CodeInjectionForTesting::remove);
        quorum.close();
    }

    @Test
    void aSurvivorDoesNotStandWithoutKnowingTheOtherOnesLog() {
        killLeaderWithLowerBehind();
        AtomicInteger surveys = new AtomicInteger();
        onVoteRequestAt(higher, candidateTerm -> {
            if (candidateTerm == term && surveys.incrementAndGet() == 1) {
                throw new IllegalStateException("no response (injected)");
            }
        });

        quorum.ratis(lower).processGone(leader);
        quorum.await("another survey, or an election", () -> surveys.get() > 1 || firstToStand.isDone());
        quorum.ratis(higher).processGone(leader);

        assertElected(higher);
    }

    @Test
    void aSurvivorStandsAlthoughItsElectionTimeoutHasExpired() throws ReflectiveOperationException {
        killLeaderWithLowerBehind();
        losePreVote(higher);

        quorum.ratis(higher).processGone(leader);

        assertElected(higher);
        assertEquals(higher, firstToStand.getNow(-1));
    }

    @Test
    void aSurvivorDoesNotStandAgainstTheCandidateThatHasItsPreVote() throws ReflectiveOperationException {
        quorum.await(
                "equal logs",
                () -> quorum.ids().stream()
                                .map(id -> quorum.ratis(id).end())
                                .distinct()
                                .count()
                        == 1);
        quorum.ratis(leader).abandon();
        // After that it grants pre-votes, as it does once the leader has been silent for long enough.
        losePreVote(lower);
        onVoteRequestAt(lower, candidateTerm -> {
            if (candidateTerm > term) {
                quorum.ratis(lower).processGone(leader);
                // The request for the real vote is slow.
                firstToStand
                        .copy()
                        .completeOnTimeout(-1, 300, TimeUnit.MILLISECONDS)
                        .join();
            }
        });

        expireElectionTimeout(higher);

        assertElected(higher);
        assertEquals(-1, firstToStand.getNow(-1));
    }

    private void killLeaderWithLowerBehind() {
        CodeInjectionForTesting.put(APPEND_ENTRIES, (local, remote, arguments) -> {
            if (idOf(local) == lower) {
                throw new IllegalStateException("partitioned (injected)");
            }
            return false;
        });
        assertEquals(
                AppendOutcome.Kind.APPLIED,
                TestEntries.append(quorum, leader, "k", "w").kind());
        quorum.ratis(leader).abandon();
        CodeInjectionForTesting.remove(APPEND_ENTRIES);
    }

    private void onVoteRequestAt(int id, LongConsumer withCandidateTerm) {
        CodeInjectionForTesting.put(REQUEST_VOTE, (local, remote, arguments) -> {
            if (idOf(local) == id) {
                withCandidateTerm.accept((Long) arguments[0]);
            }
            return false;
        });
    }

    private void losePreVote(int id) throws ReflectiveOperationException {
        CodeInjectionForTesting.put(REQUEST_VOTE, (local, remote, arguments) -> {
            throw new IllegalStateException("no response (injected)");
        });
        RaftServer.Division division = expireElectionTimeout(id);
        quorum.await("the pre-vote to fail", () -> division.getInfo().isFollower());
        CodeInjectionForTesting.remove(REQUEST_VOTE);
        assertEquals(-1, quorum.log(id).leadership().leaderId());
    }

    private RaftServer.Division expireElectionTimeout(int id) throws ReflectiveOperationException {
        Field field = RatisMetadataLog.class.getDeclaredField("division");
        field.setAccessible(true);
        RaftServer.Division division = (RaftServer.Division) field.get(quorum.ratis(id));
        Method campaign = division.getClass().getDeclaredMethod("changeToCandidate", boolean.class);
        campaign.setAccessible(true);
        campaign.invoke(division, false);
        return division;
    }

    private void assertElected(int id) {
        assertEquals(id, quorum.awaitLeader(List.of(lower, higher)));
        assertEquals(term + 1, quorum.log(id).leadership().term());
    }

    private static int idOf(Object peer) {
        return RatisVoters.nodeIdOf((RaftPeerId) peer);
    }
}
