package io.lograft.metadata.session;

import io.lograft.base.Clock;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.Net;
import io.lograft.base.PeerSilence;
import io.lograft.base.Timer;
import io.lograft.metadata.identity.Voter;
import io.lograft.metadata.identity.VoterMessages;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.Heartbeat;
import io.lograft.proto.internal.v1.HeartbeatAck;
import io.lograft.proto.internal.v1.LivenessRequest;
import io.lograft.proto.internal.v1.LivenessResponse;
import io.lograft.proto.internal.v1.Refused;
import io.lograft.proto.internal.v1.Register;
import io.lograft.proto.internal.v1.Registered;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The broker's end of the liveness stream: finds the active controller, registers, and sends heartbeats. Owned by the
 * liveness loop; the getters may be called from any thread.
 *
 * <p>States: IDLE → REGISTERING (stream opened, Register sent) → LIVE (Registered came) → IDLE (broken, refused, or without
 * an acknowledgement for a session timeout in which this loop ran), and again after {@link SessionSettings#findMs},
 * or after {@link #awaitSuccessor} if the controller is gone; from each → STOPPED.
 */
final class LivenessClient {
    private static final Logger LOG = LogManager.getLogger(LivenessClient.class);
    private static final int REMEMBERED = 64;
    private static final long SUCCESSOR_WAIT_MS = 500;

    private enum State {
        IDLE,
        REGISTERING,
        LIVE,
        STOPPED
    }

    private final Net net;
    private final EventLoop loop;
    private final Clock clock;
    private final SessionSettings settings;
    private final ControllerLocator locator;
    private final Supplier<Register> registration;
    private final SessionListener listener;
    private final MetadataFollower follower;
    private final long[] sentAtMs = new long[REMEMBERED];

    private State state = State.IDLE;
    private Voter peer;
    private int lastController = -1;

    /** How often the current attempt is repeated at once if its connection breaks. */
    private int repeatsLeft;

    /** Of the last controller that announced itself or registered this broker. */
    private long followedEpoch;

    private Link<LivenessRequest> link;
    private Object attempt = new Object();
    private Timer timer;
    private long sequence;
    private long progressAtMs;
    private PeerSilence silence;
    private boolean ready;
    private boolean blocked;
    private boolean disksFull;
    private boolean shuttingDown;
    private boolean toldFenced = true;
    private String lastRefusal = "";
    private Runnable onMayStop = () -> {};

    private volatile long brokerEpoch;
    private volatile long lastContactMs = Long.MIN_VALUE;
    private volatile long sessionTimeoutMs;
    private volatile boolean fenced = true;
    private volatile boolean live;
    private volatile List<Voter> toldVoters = List.of();

    LivenessClient(
            Net net,
            EventLoop loop,
            SessionSettings settings,
            ControllerLocator locator,
            Supplier<Register> registration,
            SessionListener listener,
            MetadataFollower follower) {
        this.net = net;
        this.loop = loop;
        this.clock = loop.clock();
        this.settings = settings;
        this.locator = locator;
        this.registration = registration;
        this.listener = listener;
        this.follower = follower;
        this.sessionTimeoutMs = settings.sessionTimeoutMs();
    }

    // -- from any thread

    long brokerEpoch() {
        return brokerEpoch;
    }

    long lastContactMs() {
        return lastContactMs;
    }

    long sessionTimeoutMs() {
        return sessionTimeoutMs;
    }

    boolean fenced() {
        return fenced;
    }

    boolean live() {
        return live;
    }

    /** Empty unless a heartbeat was answered that was sent after this time. */
    Optional<List<Voter>> votersSince(long ms) {
        boolean answered = live && lastContactMs > ms;
        List<Voter> told = toldVoters;
        return answered && !told.isEmpty() ? Optional.of(told) : Optional.empty();
    }

    void start() {
        loop.run(this::connect);
    }

    void ready() {
        loop.run(() -> {
            ready = true;
            beat();
        });
    }

    void reportHealth(boolean nowBlocked, boolean nowDisksFull) {
        loop.run(() -> {
            if (nowBlocked && !blocked && state != State.STOPPED) {
                LOG.warn("A data thread is blocked; heartbeats stop until it runs again. Check the disks.");
            }
            blocked = nowBlocked;
            disksFull = nowDisksFull;
        });
    }

    /**
     * A controller has probed this broker. If it is a new one, the current attempt ends: waiting for a silent predecessor could
     * take all of the time that the new one allows. An attempt at the same node ends too, because a refusal may be in transit.
     */
    void announced(int controllerId, long epoch) {
        loop.run(() -> {
            boolean running = timer != null && state != State.STOPPED;
            if (running && epoch > followedEpoch && epoch >= locator.highestEpoch() && locator.moveTo(controllerId)) {
                followedEpoch = epoch;
                lastController = -1;
                if (state == State.IDLE) {
                    timer.cancel();
                } else {
                    disconnect();
                }
                follower.follow(locator.current());
                connect();
            }
        });
    }

    /** Asks to leave; the callback runs on the loop once the controller agrees. */
    void beginShutdown(Runnable mayStop) {
        loop.run(() -> {
            shuttingDown = true;
            onMayStop = mayStop;
            beat();
        });
    }

    /** Ends the session in good order. */
    void stop() {
        loop.run(() -> {
            if (state != State.STOPPED) {
                state = State.STOPPED;
                live = false;
                attempt = new Object();
                if (timer != null) {
                    timer.cancel();
                }
                if (link != null) {
                    link.close();
                }
            }
        });
    }

    // -- finding the controller

    private void connect() {
        connect(locator.current(), 0);
    }

    private void connect(Voter voter, int repeats) {
        if (state != State.IDLE) {
            return;
        }
        if (blocked) {
            timer = loop.schedule(settings.findMs(), this::connect);
            return;
        }
        state = State.REGISTERING;
        peer = voter;
        repeatsLeft = repeats;
        Object mine = new Object();
        attempt = mine;
        link = net.open(peer.node(), Rpc.LIVENESS, new Handler(mine), loop);
        link.send(LivenessRequest.newBuilder().setRegister(registration.get()).build());
        timer = loop.schedule(settings.sessionTimeoutMs(), () -> {
            if (attempt == mine && state == State.REGISTERING) {
                giveUp(-1, "no response to the registration within " + settings.sessionTimeoutMs() + " ms");
            }
        });
    }

    /**
     * The stream broke. The same peer again, at once, even if another channel has moved the locator on: whether it refuses the
     * connection says whether it is gone. A dying process closes its sockets one by one, so that can take two attempts.
     */
    private void lookAgain(String why) {
        LOG.info("The session with controller {} broke: {}.", peer.id(), why);
        disconnect();
        connect(peer, 1);
    }

    /** This peer is of no use: on to another. */
    private void giveUp(int hint, String why) {
        if (state == State.STOPPED) {
            return;
        }
        if (state == State.LIVE) {
            LOG.info("The session with controller {} ended: {}.", peer.id(), why);
        } else {
            LOG.debug("Voter {} does not serve as controller: {}.", peer.id(), why);
        }
        disconnect();
        boolean atOnce = locator.moveOn(peer, hint);
        timer = loop.schedule(atOnce ? 0 : settings.findMs(), this::connect);
    }

    /** The next controller announces itself. A search would only load the voters during their election, so it is the fallback. */
    private void awaitSuccessor() {
        long waitMs = Math.min(SUCCESSOR_WAIT_MS, sessionTimeoutMs / 2);
        // Should the controller live after all, its own probe ends the wait too.
        followedEpoch = 0;
        disconnect();
        locator.moveOn(peer, -1);
        follower.postponeSearch(waitMs);
        timer = loop.schedule(waitMs, this::connect);
    }

    private void disconnect() {
        state = State.IDLE;
        live = false;
        timer.cancel();
        attempt = new Object();
        link.close();
        link = null;
    }

    private final class Handler implements LinkHandler<LivenessResponse> {
        private final Object mine;

        Handler(Object mine) {
            this.mine = mine;
        }

        @Override
        public void onMessage(LivenessResponse message) {
            if (attempt != mine || state == State.STOPPED) {
                return;
            }
            switch (message.getMessageCase()) {
                case REGISTERED -> registered(message.getRegistered());
                case HEARTBEAT_ACK -> acknowledged(message.getHeartbeatAck());
                case REFUSED -> refused(message.getRefused());
                case MESSAGE_NOT_SET -> giveUp(-1, "it sent a message that this version does not support");
            }
        }

        @Override
        public void onClosed(Closed cause) {
            if (attempt != mine) {
                return;
            }
            // A live stream that is reset may have been cut on the way; a new connection that is refused was not.
            if (cause.refused() && state == State.REGISTERING && peer.id() == lastController) {
                lastController = -1;
                listener.onControllerGone(peer.id());
                awaitSuccessor();
            } else if (state == State.LIVE) {
                lookAgain(cause.message());
            } else if (state == State.REGISTERING && repeatsLeft > 0) {
                disconnect();
                connect(peer, repeatsLeft - 1);
            } else {
                giveUp(-1, cause.message());
            }
        }
    }

    private void refused(Refused refused) {
        ErrorCode code = Messages.codeOf(refused.getError());
        String message = refused.getError().getMessage();
        boolean forPeople = code == ErrorCode.CLUSTER_MISMATCH
                || code == ErrorCode.DUPLICATE_BROKER
                || code == ErrorCode.UNSUPPORTED_VERSION
                || code == ErrorCode.INVALID_REQUEST
                || code == ErrorCode.STALE_BROKER_EPOCH;
        if (forPeople && !message.equals(lastRefusal)) {
            lastRefusal = message;
            LOG.warn("Registration refused by controller {}: {}. Trying again.", peer.id(), message);
            listener.onRefused(code, message);
        }
        locator.consider(VoterMessages.read(refused.getVotersList()));
        giveUp(refused.getControllerId(), code + ": " + message);
    }

    // -- being live

    private void registered(Registered message) {
        if (state != State.REGISTERING) {
            return;
        }
        if (!locator.acceptEpoch(message.getControllerEpoch())) {
            giveUp(-1, "its epoch " + message.getControllerEpoch() + " is over");
            return;
        }
        timer.cancel();
        state = State.LIVE;
        locator.found(peer);
        lastController = peer.id();
        followedEpoch = message.getControllerEpoch();
        lastRefusal = "";
        brokerEpoch = message.getBrokerEpoch();
        sessionTimeoutMs = message.getSessionTimeoutMs();
        sequence = 0;
        toldVoters = List.of();
        progressAtMs = clock.monotonicMs();
        silence = new PeerSilence(settings.heartbeatMs(), progressAtMs, progressAtMs);
        LOG.info(
                "Registered with controller {} of epoch {}; broker epoch {}.",
                message.getControllerId(),
                message.getControllerEpoch(),
                message.getBrokerEpoch());
        listener.onRegistered(message.getBrokerEpoch(), message.getClusterId());
        follower.follow(locator.current());
        beatAndSchedule();
    }

    private void beatAndSchedule() {
        if (state != State.LIVE) {
            return;
        }
        long now = clock.monotonicMs();
        if (blocked) {
            progressAtMs = now;
        }
        // The last check within the session timeout: a search sends no heartbeats, and a successor waits no longer.
        if (silence.check(progressAtMs, now) > sessionTimeoutMs - settings.heartbeatMs()) {
            giveUp(-1, "no acknowledgement for " + (now - progressAtMs) + " ms");
            return;
        }
        beat();
        timer = loop.schedule(settings.heartbeatMs(), this::beatAndSchedule);
    }

    private void beat() {
        if (state != State.LIVE || blocked || !link.isReady()) {
            return;
        }
        sequence++;
        sentAtMs[(int) (sequence % REMEMBERED)] = clock.monotonicMs();
        link.send(LivenessRequest.newBuilder()
                .setHeartbeat(Heartbeat.newBuilder()
                        .setSequence(sequence)
                        .setMetadataVersion(follower.image().version())
                        .setReady(ready)
                        .setDisksFull(disksFull)
                        .setShuttingDown(shuttingDown))
                .build());
    }

    private void acknowledged(HeartbeatAck ack) {
        long age = sequence - ack.getSequence();
        if (state != State.LIVE || age < 0 || age >= REMEMBERED) {
            return;
        }
        progressAtMs = clock.monotonicMs();
        if (ack.getVotersCount() > 0) {
            List<Voter> voters = VoterMessages.read(ack.getVotersList());
            toldVoters = voters;
            locator.learn(voters);
            listener.onVoters(voters);
        }
        // From when it was sent: the controller heard of this broker at that moment at the earliest.
        lastContactMs = Math.max(lastContactMs, sentAtMs[(int) (ack.getSequence() % REMEMBERED)]);
        live = true;
        fenced = ack.getFenced();
        if (toldFenced != fenced) {
            toldFenced = fenced;
            listener.onFenced(fenced);
        }
        if (ack.getMayStop() && shuttingDown) {
            Runnable agreed = onMayStop;
            onMayStop = () -> {};
            agreed.run();
        }
    }
}
