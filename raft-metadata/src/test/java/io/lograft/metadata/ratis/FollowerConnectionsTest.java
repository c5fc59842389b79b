package io.lograft.metadata.ratis;

import static io.lograft.metadata.ratis.FollowerConnections.PERIOD_MS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.ratis.LogSurvey.Finding;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowerConnectionsTest {
    private static final RaftPeerId PEER = RaftPeerId.valueOf("n2");

    private final SimScheduler scheduler = new SimScheduler(1);
    private final List<RaftPeerId> probed = new ArrayList<>();
    private final List<RaftPeerId> closed = new ArrayList<>();
    private final FollowerConnections followers =
            new FollowerConnections(new SimNode(scheduler, "voter").clock(), probed::add, closed::add);

    private void probeFor(long durationMs, Finding finding) {
        for (long ms = 0; ms < durationMs; ms += RaftWatchdog.PERIOD_MS) {
            int before = probed.size();
            followers.look(List.of(PEER));
            probed.subList(before, probed.size()).forEach(peer -> followers.found(peer, finding));
            scheduler.runFor(RaftWatchdog.PERIOD_MS);
        }
    }

    @ParameterizedTest
    @CsvSource({"ALIVE, 0", "GONE, 10", "SILENT, 2"})
    void aFailedConnectionIsClosedAndASlowOneGetsTheTimeOfAHandshake(Finding finding, int closes) {
        probeFor(10 * PERIOD_MS, finding);

        assertEquals(10, probed.size());
        assertEquals(closes, closed.size());
    }

    @Test
    void aSilentConnectionIsReplacedWhenThePeerCalls() {
        probeFor(PERIOD_MS + 500, Finding.SILENT);

        followers.running(PEER);
        assertEquals(List.of(PEER), closed);
        followers.look(List.of(PEER));
        assertEquals(3, probed.size());
    }

    @Test
    void aPeerThatMissedOneProbeKeepsItsConnection() {
        probeFor(PERIOD_MS - 500, Finding.SILENT);

        followers.running(PEER);
        assertEquals(List.of(), closed);
    }

    @Test
    void aCallDoesNotAbortTheSecondConnectionsHandshake() {
        probeFor(PERIOD_MS, Finding.SILENT);
        followers.connected(PEER);
        probeFor(500, Finding.SILENT);

        followers.running(PEER);
        assertEquals(List.of(), closed);
    }

    @Test
    void callsAbortOneHandshakeForEachSilence() {
        for (int call = 0; call < 3; call++) {
            probeFor(PERIOD_MS, Finding.SILENT);
            followers.running(PEER);
        }
        assertEquals(1, closed.size());

        probeFor(PERIOD_MS, Finding.ALIVE);
        probeFor(2 * PERIOD_MS, Finding.SILENT);
        followers.running(PEER);
        assertEquals(2, closed.size());
    }
}
