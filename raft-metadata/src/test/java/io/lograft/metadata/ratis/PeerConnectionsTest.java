package io.lograft.metadata.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.Clock;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

class PeerConnectionsTest {
    private static final RaftPeerId PEER = RaftPeerId.valueOf("n2");

    private final SimScheduler scheduler = new SimScheduler(1);
    private final Clock clock = new SimNode(scheduler, "voter").clock();
    private final List<Long> reconnectedAfterS = new ArrayList<>();
    private long heardMs = clock.monotonicMs();

    private PeerConnections connections(boolean tls) {
        return new PeerConnections(clock, tls, peer -> reconnectedAfterS.add((clock.monotonicMs() - heardMs) / 1_000));
    }

    private void silentFor(long ms, PeerConnections connections) {
        for (long passed = 0; passed < ms; passed += RaftWatchdog.PERIOD_MS) {
            connections.look(Map.of(PEER, clock.monotonicMs() - heardMs));
            scheduler.runFor(RaftWatchdog.PERIOD_MS);
        }
    }

    @Test
    void aPlaintextConnectionIsReplacedEveryTwoSeconds() {
        silentFor(7_000, connections(false));
        assertEquals(List.of(2L, 4L, 6L), reconnectedAfterS);
    }

    @Test
    void eachTlsHandshakeGetsMoreTimeUntilTheMemberResponds() {
        PeerConnections connections = connections(true);
        silentFor(35_000, connections);
        for (int i = 0; i < 110; i++) {
            heardMs = clock.monotonicMs();
            silentFor(100, connections);
        }
        silentFor(3_000, connections);
        assertEquals(List.of(2L, 6L, 14L, 24L, 34L, 2L), reconnectedAfterS);
    }

    @Test
    void aSingleResponseDoesNotShortenTheNextHandshake() {
        PeerConnections connections = connections(true);
        silentFor(5_000, connections);
        heardMs = clock.monotonicMs();
        silentFor(100, connections);
        connections.running(PEER);
        silentFor(5_000, connections);

        assertEquals(List.of(2L, 4L), reconnectedAfterS);
    }

    @Test
    void aMemberThatReturnsIsDialledAtOnceButOnlyOnce() {
        PeerConnections connections = connections(true);
        silentFor(16_000, connections);
        connections.running(PEER);
        silentFor(1_000, connections);
        connections.running(PEER);
        silentFor(10_000, connections);
        assertEquals(List.of(2L, 6L, 14L, 16L, 26L), reconnectedAfterS);
    }

    @Test
    void aPauseOfThisProcessReplacesNoConnection() {
        PeerConnections connections = connections(false);
        silentFor(100, connections);
        scheduler.runFor(5_000);
        silentFor(1_000, connections);
        assertEquals(List.of(), reconnectedAfterS);
    }
}
