package io.lograft.metadata.session;

import io.lograft.base.AdaptiveTimeout;
import io.lograft.base.PeerSilence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides which broker is probed and which is fenced, and when. Pure: time is an argument, what to do is the result.
 * Lives as long as one activation of the controller, on the controller's loop.
 *
 * <p>Fencing is always safe, because correctness rests on epochs; these rules are against flapping. A broker is fenced
 * <ul>
 *   <li>at once, when a probe finds that its process is gone (refused, or another incarnation answers), within the limits
 *       of {@link FencingGuard};
 *   <li>after the session timeout without a byte, not counting this controller's own pauses. The timeout backs off for a process
 *       that has come back from a silence, unless a probe finds it gone;
 *   <li>at once, when it ends its session in good order.
 * </ul>
 */
final class SessionTable {
    /** How often a peer is probed again that is connected but silent. On a busy machine, a dying one can be so for long. */
    static final long PROBE_INTERVAL_MS = 20;

    /** A dying process closes its sockets one by one. A probe can still meet its old connection, and the next one its port. */
    private static final int IMMEDIATE_PROBES = 2;

    private static final long IDLE_TICK_MS = 100;
    private static final int BACKOFF_FACTOR_MAX = 4;

    private final long timeoutMs;
    private final FencingGuard guard = new FencingGuard();
    private final TreeMap<Integer, Session> sessions = new TreeMap<>();

    /** The newest process of each broker; kept after its fencing, which may prove to be a false alarm. */
    private final Map<Integer, BrokerProcess> processes = new HashMap<>();

    private long lastTickMs;

    SessionTable(long timeoutMs, long nowMs) {
        this.timeoutMs = timeoutMs;
        this.lastTickMs = nowMs;
    }

    /** Something to be done about a broker. */
    sealed interface Action {
        int brokerId();
    }

    /** Ask {@code NodeService/Probe} who lives there. */
    record Probe(int brokerId, String incarnation) implements Action {}

    /** Take the broker out of service. */
    record Fence(int brokerId, long brokerEpoch, String reason) implements Action {}

    /** What a probe found. */
    enum Finding {
        /** The very incarnation answered. */
        ALIVE,
        /** Nobody listens there, or another incarnation does. */
        GONE,
        /** No answer. */
        SILENT
    }

    private static final class BrokerProcess {
        final String incarnation;
        final AdaptiveTimeout timeout;

        /** When it was last heard on a stream of its own, as of the latest tick. */
        long heardMs = Long.MAX_VALUE;

        BrokerProcess(String incarnation, long timeoutMs) {
            this.incarnation = incarnation;
            this.timeout = new AdaptiveTimeout(timeoutMs, BACKOFF_FACTOR_MAX * timeoutMs);
        }

        void heard(long atMs) {
            if (atMs > heardMs) {
                timeout.survived(atMs - heardMs, atMs);
            }
            heardMs = atMs;
        }
    }

    private static final class Session {
        final String incarnation;
        final long brokerEpoch;
        final BrokerProcess process;
        final Contact contact;
        final PeerSilence silence;
        final long openedMs;
        boolean gone;
        boolean linked;
        boolean fencing;
        int immediateProbes;
        long probeUntilMs;
        long nextProbeMs = Long.MAX_VALUE;

        /** Silence from before the election. It counts until the broker shows that it can receive, which a registration does not. */
        long earlierSilenceMs;

        Session(BrokerProcess process, long brokerEpoch, Contact contact, boolean linked, long nowMs) {
            this.incarnation = process.incarnation;
            this.process = process;
            this.silence = new PeerSilence(IDLE_TICK_MS, contact.atMs(), nowMs);
            this.openedMs = nowMs;
            this.brokerEpoch = brokerEpoch;
            this.contact = contact;
            this.linked = linked;
        }
    }

    /**
     * The controller became active: a broker that the metadata holds in service gets a full grace, and a probe.
     *
     * @param silentMs for how long nothing has been heard of it already, as far as is known; half of the grace at most
     */
    Action inherit(int brokerId, String incarnation, long brokerEpoch, long silentMs, long nowMs) {
        Session session = new Session(process(brokerId, incarnation), brokerEpoch, new Contact(nowMs), false, nowMs);
        session.earlierSilenceMs = Math.min(silentMs, timeoutMs / 2);
        sessions.put(brokerId, session);
        // The probe also announces this controller.
        return beginProbing(brokerId, session, nowMs + timeoutMs);
    }

    /** This process asks to be registered, which may take a while. */
    void heard(int brokerId, String incarnation, long nowMs) {
        Session session = sessions.get(brokerId);
        if (session != null && session.incarnation.equals(incarnation)) {
            session.contact.stamp(nowMs);
        }
    }

    /** Whether this broker's id is held by a living process of another incarnation. */
    boolean heldByAnother(int brokerId, String incarnation, long nowMs) {
        Session session = sessions.get(brokerId);
        return session != null
                && session.linked
                && !session.fencing
                && !session.incarnation.equals(incarnation)
                && nowMs - session.contact.atMs() <= session.process.timeout.ms(nowMs);
    }

    /** A broker's registration is applied, or resumed. Replaces what was known of the id. */
    void open(int brokerId, String incarnation, long brokerEpoch, Contact contact) {
        guard.registered(brokerId, incarnation);
        BrokerProcess process = process(brokerId, incarnation);
        process.heard(contact.atMs());
        Session session = new Session(process, brokerEpoch, contact, true, contact.atMs());
        Session before = sessions.put(brokerId, session);
        if (before != null && before.process == process) {
            session.earlierSilenceMs = before.earlierSilenceMs;
        }
    }

    private BrokerProcess process(int brokerId, String incarnation) {
        return processes.compute(
                brokerId,
                (id, known) -> known != null && known.incarnation.equals(incarnation)
                        ? known
                        : new BrokerProcess(incarnation, timeoutMs));
    }

    /** The liveness stream broke. Nothing if the session is already another one. */
    List<Action> broken(int brokerId, Contact contact, long nowMs) {
        Session session = sessions.get(brokerId);
        if (session == null || session.contact != contact || session.fencing) {
            return List.of();
        }
        session.linked = false;
        session.immediateProbes = IMMEDIATE_PROBES;
        return List.of(beginProbing(brokerId, session, nowMs + timeoutMs));
    }

    /** The broker ended its session in good order, after its leaderships were moved. */
    List<Action> left(int brokerId, Contact contact) {
        Session session = sessions.get(brokerId);
        if (session == null || session.contact != contact || session.fencing) {
            return List.of();
        }
        session.linked = false;
        return List.of(fence(brokerId, session, "it shut down gracefully"));
    }

    /** A probe came back. */
    List<Action> probed(int brokerId, String incarnation, Finding finding, int registeredBrokers, long nowMs) {
        Session session = sessions.get(brokerId);
        if (session == null || session.linked || session.fencing || !session.incarnation.equals(incarnation)) {
            return List.of();
        }
        switch (finding) {
            case GONE -> {
                session.gone = true;
                if (guard.permit(brokerId, incarnation, registeredBrokers, nowMs)) {
                    return List.of(fence(brokerId, session, "its process is gone"));
                }
                session.nextProbeMs = Long.MAX_VALUE;
            }
            case ALIVE -> {
                session.contact.stamp(nowMs);
                session.earlierSilenceMs = 0;
                session.nextProbeMs = Long.MAX_VALUE;
            }
            case SILENT -> {
                if (session.immediateProbes > 0) {
                    session.immediateProbes--;
                    return List.of(new Probe(brokerId, incarnation));
                }
                session.nextProbeMs =
                        nowMs + PROBE_INTERVAL_MS <= session.probeUntilMs ? nowMs + PROBE_INTERVAL_MS : Long.MAX_VALUE;
            }
        }
        return List.of();
    }

    /** When {@link #tick} wants to be called next, in ms from now. */
    long nextTickMs() {
        boolean probing = sessions.values().stream().anyMatch(session -> session.nextProbeMs != Long.MAX_VALUE);
        return probing ? PROBE_INTERVAL_MS : IDLE_TICK_MS;
    }

    /** Looks at all sessions. A call that comes late means that this controller itself was held up. */
    List<Action> tick(long nowMs) {
        boolean late = nowMs - lastTickMs > IDLE_TICK_MS + timeoutMs / 4;
        lastTickMs = nowMs;
        List<Action> actions = new ArrayList<>();
        sessions.forEach((brokerId, session) -> {
            if (session.fencing) {
                return;
            }
            if (late) {
                session.process.heardMs = Long.MAX_VALUE;
            }
            long heardMs = session.contact.atMs();
            if (session.linked) {
                session.process.heard(heardMs);
                if (heardMs > session.openedMs) {
                    session.earlierSilenceMs = 0;
                }
            }
            long silentMs = session.earlierSilenceMs + nowMs - heardMs;
            boolean expired = session.gone
                    ? silentMs > timeoutMs
                    : session.earlierSilenceMs + session.silence.check(heardMs, nowMs)
                            > session.process.timeout.ms(nowMs);
            if (expired) {
                actions.add(fence(brokerId, session, "no heartbeat was received for " + silentMs + " ms"));
            } else if (!session.linked && nowMs >= session.nextProbeMs) {
                session.nextProbeMs = Long.MAX_VALUE;
                actions.add(new Probe(brokerId, session.incarnation));
            }
        });
        return actions;
    }

    /** The broker's fencing is committed, or its registration was replaced. */
    void forget(int brokerId, long brokerEpoch) {
        Session session = sessions.get(brokerId);
        if (session != null && session.brokerEpoch <= brokerEpoch) {
            sessions.remove(brokerId);
        }
    }

    /** Fencing failed without a doubt about the outcome: it is tried again. */
    void fenceFailed(int brokerId) {
        Session session = sessions.get(brokerId);
        if (session != null) {
            session.fencing = false;
        }
    }

    /** Brokers with a session, open or awaited. */
    int size() {
        return sessions.size();
    }

    private Action beginProbing(int brokerId, Session session, long untilMs) {
        session.probeUntilMs = untilMs;
        session.nextProbeMs = Long.MAX_VALUE;
        return new Probe(brokerId, session.incarnation);
    }

    private static Fence fence(int brokerId, Session session, String reason) {
        session.fencing = true;
        return new Fence(brokerId, session.brokerEpoch, reason);
    }
}
