package io.lograft.metadata.ratis;

import io.lograft.base.Clock;
import io.lograft.base.PeerSilence;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.jspecify.annotations.NullMarked;

/**
 * Decides when the connections to a silent member are replaced. Otherwise TCP would take as long to recover from an outage as the
 * outage lasted, and a name that did not resolve, or has a new address, would never be looked up again. On the watchdog's thread.
 */
@NullMarked
final class PeerConnections {
    private static final Logger LOG = LogManager.getLogger(PeerConnections.class);
    private static final long SILENCE_MS = 2_000;

    /** Replacing a connection aborts its TLS handshake, so each attempt gets twice the time, up to the Raft port's own limit. */
    private static final long TLS_ATTEMPT_MAX_MS = RaftPortGuard.HANDSHAKE_LIMIT_MS;

    private final Clock clock;
    private final long attemptMaxMs;
    private final Consumer<RaftPeerId> reconnect;
    private final Map<RaftPeerId, Peer> peers = new HashMap<>();

    private static final class Peer {
        final PeerSilence silence;
        long attemptSinceMs;
        long attemptMs = SILENCE_MS;
        long respondingSinceMs;
        boolean silent;
        boolean reconnecting;
        boolean seenRunning;

        Peer(long nowMs) {
            silence = new PeerSilence(RaftWatchdog.PERIOD_MS, nowMs, nowMs);
            attemptSinceMs = nowMs;
        }
    }

    PeerConnections(Clock clock, boolean tls, Consumer<RaftPeerId> reconnect) {
        this.clock = clock;
        this.attemptMaxMs = tls ? TLS_ATTEMPT_MAX_MS : SILENCE_MS;
        this.reconnect = reconnect;
    }

    /** Takes for how many ms each member that should respond has not. */
    void look(Map<RaftPeerId, Long> silentMs) {
        peers.keySet().retainAll(silentMs.keySet());
        long now = clock.monotonicMs();
        silentMs.forEach((id, ms) -> look(id, peers.computeIfAbsent(id, added -> new Peer(now)), now - ms, now));
    }

    /** A silent member has called this one. It may have a new address, so a long attempt is cut short, once for each silence. */
    void running(RaftPeerId id) {
        Peer peer = peers.get(id);
        if (peer != null && peer.silent && peer.attemptMs > SILENCE_MS && !peer.seenRunning) {
            peer.seenRunning = true;
            peer.attemptSinceMs = clock.monotonicMs();
            reconnect.accept(id);
        }
    }

    private void look(RaftPeerId id, Peer peer, long heardMs, long nowMs) {
        peer.silent = nowMs - heardMs > SILENCE_MS;
        if (peer.reconnecting && heardMs > peer.attemptSinceMs) {
            LOG.info("Raft member {} is responding again.", id);
            peer.reconnecting = false;
            peer.seenRunning = false;
            peer.respondingSinceMs = nowMs;
        }
        // Votes and heartbeats use separate connections, so after an election another handshake may follow.
        if (!peer.reconnecting && heardMs - peer.respondingSinceMs > peer.attemptMs) {
            peer.attemptMs = SILENCE_MS;
        }
        if (peer.silence.check(Math.max(heardMs, peer.attemptSinceMs), nowMs) <= peer.attemptMs) {
            return;
        }
        if (!peer.reconnecting) {
            LOG.warn(
                    "No response from Raft member {} for {} s; reconnecting until it responds.",
                    id,
                    peer.attemptMs / 1_000);
        }
        peer.reconnecting = true;
        peer.attemptSinceMs = nowMs;
        peer.attemptMs = Math.min(2 * peer.attemptMs, attemptMaxMs);
        reconnect.accept(id);
    }

    /** Closes the connections to a member; the next call opens new ones. From any thread. */
    static void reset(RaftServer server, RaftPeerId peer) {
        if (server.getServerRpc() instanceof RaftServerRpcWithProxy<?, ?> rpc) {
            // Ratis gives each of the two old connections 3 s to end well, unless its thread is interrupted.
            Thread.currentThread().interrupt();
            try {
                rpc.getProxies().resetProxy(peer);
            } finally {
                Thread.interrupted();
            }
        }
    }
}
