package io.lograft.metadata.ratis;

import io.lograft.base.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a follower connected to the other followers, so that an election needs no handshake and finds its code loaded. A connection that fails is
 * closed, since gRPC would repeat its failure for a while after the peer is back. Thread-safe.
 */
@NullMarked
final class FollowerConnections {
    static final long PERIOD_MS = 3_000;

    private final Clock clock;
    private final Consumer<RaftPeerId> probe;
    private final Consumer<RaftPeerId> close;
    private final Map<RaftPeerId, Long> silentSinceMs = new ConcurrentHashMap<>();

    /** Peers whose connections {@link #running} leaves alone until a probe has succeeded. */
    private final Set<RaftPeerId> kept = ConcurrentHashMap.newKeySet();

    private long dueMs = Long.MIN_VALUE;

    /** {@code probe} must not block, and leads to {@link #found}. */
    FollowerConnections(Clock clock, Consumer<RaftPeerId> probe, Consumer<RaftPeerId> close) {
        this.clock = clock;
        this.probe = probe;
        this.close = close;
    }

    synchronized void look(List<RaftPeerId> otherFollowers) {
        silentSinceMs.keySet().retainAll(otherFollowers);
        kept.retainAll(otherFollowers);
        if (!otherFollowers.isEmpty() && clock.monotonicMs() >= dueMs) {
            dueMs = clock.monotonicMs() + PERIOD_MS;
            otherFollowers.forEach(probe);
        }
    }

    /**
     * The peer has called this member. If it has also been silent for a whole period, an outage has ended, and TCP may wait as long
     * again before it retransmits. The connection is replaced, once for each silence, so that a slow handshake can still finish.
     */
    synchronized void running(RaftPeerId peer) {
        Long sinceMs = silentSinceMs.get(peer);
        if (sinceMs != null && clock.monotonicMs() - sinceMs >= PERIOD_MS && kept.add(peer)) {
            silentSinceMs.remove(peer);
            close.accept(peer);
            dueMs = Long.MIN_VALUE;
        }
    }

    /** The first of the two connections works, so a silence of the second is its handshake and no outage. */
    void connected(RaftPeerId peer) {
        kept.add(peer);
    }

    /** A silent peer may be in a slow TLS handshake, and gets the time for it. */
    void found(RaftPeerId peer, LogSurvey.Finding finding) {
        long nowMs = clock.monotonicMs();
        if (finding == LogSurvey.Finding.SILENT
                && nowMs - silentSinceMs.computeIfAbsent(peer, first -> nowMs) < RaftPortGuard.HANDSHAKE_LIMIT_MS) {
            return;
        }
        silentSinceMs.remove(peer);
        if (finding == LogSurvey.Finding.ALIVE) {
            kept.remove(peer);
        } else {
            close.accept(peer);
        }
    }
}
