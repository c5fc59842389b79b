package io.lograft.client.core;

import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.v1.LeaderHint;
import io.lograft.proto.v1.WatchMetadataRequest;
import io.lograft.proto.v1.WatchMetadataResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Keeps one metadata watch open to any one node, and the view of the cluster with it. While nobody answers, and when the
 * node that answered falls silent, a second node is asked as well, and the first to answer is kept. Where something
 * suggests that the metadata is behind, two nodes are watched until one of them tells news, and that one is kept: a node
 * that is cut off from the controller answers, and knows nothing new. Before the first answer, waiters are told in time
 * that the cluster cannot be reached; after it, the watch tries quietly for ever.
 *
 * <p>Owned by the client's loop, but for {@link #view}, {@link #connect} and {@link #topic}, which may be called from
 * any thread; futures complete on the loop.
 */
public final class MetadataWatch {
    /** While somebody waits for the first contact, a cluster that is just starting is found soon. */
    private static final long FIRST_CONTACT_PAUSE_MS = 200;

    /** However many partitions suggest it: a second node is asked this often at most while the first one answers. */
    private static final long HEDGES_APART_MS = 200;

    private final MetadataSettings settings;
    private final Net net;
    private final EventLoop loop;
    private final Rng rng;
    private final List<MetadataListener> listeners = new ArrayList<>();
    private final Map<String, Integer> wanted = new HashMap<>();
    private final List<WatchAttempt> attempts = new ArrayList<>();
    private final NodeRound nodes;
    private final MetadataWaiters waiters;
    private final WatchTimeouts pace;

    private volatile ClusterView view = ClusterView.EMPTY;
    private WatchAttempt primary;
    private boolean started;
    private volatile boolean closed;
    private boolean retryPlanned;
    private boolean pinging;
    private int watchers;
    private long hedgedMs = Long.MIN_VALUE;

    public MetadataWatch(MetadataSettings settings, Net net, EventLoop loop, Rng rng) {
        this.settings = settings;
        this.net = net;
        this.loop = loop;
        this.rng = rng;
        this.pace = new WatchTimeouts(settings);

        this.nodes = new NodeRound(settings.bootstrap(), rng);
        this.waiters = new MetadataWaiters(settings, loop, nodes, () -> primary != null);
    }

    /** What is known now. From any thread. */
    public ClusterView view() {
        return view;
    }

    /**
     * Completes once a node has answered. Fails with {@link ErrorCode#UNREACHABLE}, naming every address and its
     * reason, when the time is up, and soon when every address is refused; with {@link ErrorCode#UNAUTHENTICATED} if
     * TLS or the login failed. From any thread.
     */
    public CompletableFuture<ClusterView> connect(long timeoutMs) {
        if (closed) {
            return CompletableFuture.failedFuture(Failures.closed("client"));
        }
        CompletableFuture<ClusterView> result = new CompletableFuture<>();
        loop.run(() -> {
            waiters.awaitConnection(view, timeoutMs, result);
            start();
        });
        return result;
    }

    /**
     * Completes with the topic once it is known; counts as asking for it until {@link #release}. Fails with {@link
     * ErrorCode#UNKNOWN_TOPIC} if it does not exist, with {@link ErrorCode#UNREACHABLE} or {@link ErrorCode#TIMED_OUT}
     * if nobody says so in time. From any thread.
     */
    public CompletableFuture<TopicView> topic(String name, long timeoutMs) {
        if (closed) {
            return CompletableFuture.failedFuture(Failures.closed("client"));
        }
        CompletableFuture<TopicView> result = new CompletableFuture<>();
        loop.run(() -> {
            start();
            // Before the result can complete, because its holder may release the topic at once.
            want(name);
            waiters.awaitTopic(view, name, timeoutMs, result);
        });
        return result;
    }

    /**
     * Completes once a watched topic has the partition, or when an added partition would have been reported. Never fails. From any thread.
     */
    public CompletableFuture<Void> partition(String topic, int index) {
        CompletableFuture<Void> result = new CompletableFuture<>();
        loop.run(() -> waiters.awaitPartition(view, topic, index, result));
        return result;
    }

    public void addListener(MetadataListener listener) {
        listeners.add(listener);
    }

    public void removeListener(MetadataListener listener) {
        listeners.remove(listener);
    }

    /** Ends one use of the topic. */
    public void release(String name) {
        if (wanted.merge(name, -1, Integer::sum) == 0) {
            wanted.remove(name);
            view = view.retain(wanted.keySet());
            // The node learns it with the next request; until then its deltas name a topic too many.
        }
    }

    /** Somebody depends on hearing of changes in time: from now on a silent node is pinged. */
    public void beginWatching() {
        start();
        watchers++;
        schedulePing();
    }

    public void endWatching() {
        watchers--;
    }

    /** A node refused because another one leads; it told which. */
    public void onHint(TopicIdPartition partition, LeaderHint hint) {
        ClusterView before = view;
        ClusterView after = before.apply(partition, hint);
        publish(after, listener -> listener.onLeaderHint(partition, before, after));
    }

    /** Watches a second node too, because something suggests that the metadata is behind; the next one, if two are watched. */
    public void hedge() {
        long nowMs = loop.clock().monotonicMs();
        if (primary == null || nowMs >= hedgedMs + Math.max(HEDGES_APART_MS, pace.hedgeMs())) {
            hedgedMs = nowMs;
            WatchAttempt second = beside(primary);
            if (second != null) {
                drop(primary);
                primary = second;
            }
            secondAttempt();
        }
    }

    /** Another node that is watched and has answered; null if there is none. */
    private WatchAttempt beside(WatchAttempt attempt) {
        return attempts.stream()
                .filter(other -> other != attempt && other.heard() && !other.isOverdue())
                .findFirst()
                .orElse(null);
    }

    /**
     * The address to try first for a call that any node serves: that of the node which is being watched, if it was just
     * heard of, since a connection to it is there; else the next one in turn.
     */
    public Address nearestNode() {
        WatchAttempt watched = primary;
        return watched != null && watched.silentMs() < settings.pingMs() ? watched.address() : nextNode();
    }

    /** The node that tells what it knows now; null while there is none. */
    public Address watchedNode() {
        return primary == null ? null : primary.address();
    }

    /** The addresses to try for calls that any node serves: the next one, in turn. */
    public Address nextNode() {
        return nodes.next(view);
    }

    /** Remembers why a node could not be used, for messages. */
    public void onUnusable(Address node, Closed cause) {
        nodes.failed(node, cause);
    }

    /** Why the cluster rejects this client's TLS settings or login; null if it does not. The watch keeps trying. */
    LograftException loginFailure() {
        return primary == null && nodes.mostRejected(view) ? waiters.rejected() : null;
    }

    /** As {@link #loginFailure}, and also why the topic may not be used. */
    LograftException accessFailure(String topic) {
        return view.isDenied(topic) ? MetadataWaiters.deniedTopic(topic) : loginFailure();
    }

    /** The answer to whoever asks why nothing moves. */
    public String lastFailures() {
        return nodes.describe();
    }

    /** Whether {@link #close} was called. From any thread. */
    public boolean isClosed() {
        return closed;
    }

    /** Ends the watch; waiters fail. */
    public void close() {
        closed = true;
        List.copyOf(attempts).forEach(WatchAttempt::close);
        attempts.clear();
        primary = null;
        waiters.failAll(Failures.closed("client"));
    }

    private void start() {
        if (!started && !closed) {
            started = true;
            attempt();
        }
    }

    private void want(String name) {
        if (wanted.merge(name, 1, Integer::sum) == 1) {
            attempts.forEach(attempt -> attempt.ask(request()));
        }
    }

    private WatchMetadataRequest request() {
        return WatchMetadataRequest.newBuilder().addAllTopics(wanted.keySet()).build();
    }

    private void attempt() {
        Set<Address> busy = new LinkedHashSet<>();
        attempts.forEach(attempt -> busy.add(attempt.address()));
        Address address = nodes.nextExcept(view, busy);
        if (address == null) {
            return;
        }
        WatchAttempt attempt = new WatchAttempt(address, pace, loop, new Attempts());
        attempts.add(attempt);
        attempt.open(net, request());
    }

    private void secondAttempt() {
        if (started && !closed && timelyAttempts() < 2) {
            attempt();
        }
    }

    private long timelyAttempts() {
        return attempts.stream().filter(attempt -> !attempt.isOverdue()).count();
    }

    private void schedulePing() {
        if (pinging || watchers == 0 || closed) {
            return;
        }
        pinging = true;
        loop.schedule(settings.pingMs(), () -> {
            pinging = false;
            if (watchers > 0) {
                attempts.stream().filter(WatchAttempt::needsPing).forEach(attempt -> attempt.ask(request()));
            }
            schedulePing();
        });
    }

    private void onAnswer(WatchAttempt attempt, WatchMetadataResponse message) {
        if (!view.clusterId().isEmpty()
                && !message.getClusterId().isEmpty()
                && !view.clusterId().equals(message.getClusterId())) {
            refuseOtherCluster(attempt, message.getClusterId());
            return;
        }
        nodes.answered(attempt.address());
        // What a node is asked it answers from what it knows; what it tells unasked has just happened.
        boolean news = !message.getComplete() && message.getMetadataVersion() > view.version();
        boolean behind = message.getMetadataVersion() < view.version();
        if (primary == null || news || (attempt != primary && primary.owesAnswer() && !behind)) {
            keepOnly(attempt);
        }
        ClusterView before = view;
        ClusterView after = before.apply(message);
        publish(after, listener -> listener.onView(before, after));
    }

    private void refuseOtherCluster(WatchAttempt attempt, String otherId) {
        String why = "belongs to cluster " + otherId + ", this client is connected to " + view.clusterId();
        attempt.refuse(ErrorCode.CLUSTER_MISMATCH, why);
        onEnd(attempt, new Closed(ErrorCode.CLUSTER_MISMATCH, false, why));
    }

    private void keepOnly(WatchAttempt attempt) {
        primary = attempt;
        for (WatchAttempt other : List.copyOf(attempts)) {
            if (other != attempt) {
                drop(other);
            }
        }
    }

    private void drop(WatchAttempt attempt) {
        attempts.remove(attempt);
        attempt.close();
    }

    private void onSilence(WatchAttempt attempt) {
        if (!attempts.contains(attempt)) {
            return;
        }
        WatchAttempt other = beside(attempt);
        if (attempt == primary && other != null) {
            primary = other;
        }
        secondAttempt();
    }

    private void onEnd(WatchAttempt attempt, Closed cause) {
        attempts.remove(attempt);
        boolean wasPrimary = attempt == primary;
        if (wasPrimary) {
            primary = beside(attempt);
        }
        if (closed) {
            return;
        }
        nodes.failed(attempt.address(), cause);
        waiters.onFailure(view);
        if (timelyAttempts() > 0) {
            return;
        }
        if (wasPrimary || !nodes.roundIsOver(view)) {
            attempt();
        } else {
            retryLater();
        }
    }

    private void retryLater() {
        if (retryPlanned) {
            return;
        }
        retryPlanned = true;
        long pauseMs = settings.backoff().delayMs(nodes.beginRound(), rng);
        loop.schedule(view.version() < 0 ? Math.min(pauseMs, FIRST_CONTACT_PAUSE_MS) : pauseMs, () -> {
            retryPlanned = false;
            if (!closed && timelyAttempts() == 0) {
                attempt();
            }
        });
    }

    private void publish(ClusterView after, Consumer<MetadataListener> tell) {
        if (after == view) {
            return;
        }
        view = after;
        waiters.onView(after);
        List.copyOf(listeners).forEach(tell);
    }

    /** What attempts report; a class of its own, so that nobody else can. */
    private final class Attempts implements WatchAttempt.Owner {
        @Override
        public void onAnswer(WatchAttempt attempt, WatchMetadataResponse message) {
            MetadataWatch.this.onAnswer(attempt, message);
        }

        @Override
        public void onSilence(WatchAttempt attempt) {
            MetadataWatch.this.onSilence(attempt);
        }

        @Override
        public void onEnd(WatchAttempt attempt, Closed cause) {
            MetadataWatch.this.onEnd(attempt, cause);
        }
    }

    /** A failure in the terms of what the application waits for. */
    static LograftException unreachable(String what, String reasons) {
        return new LograftException(
                ErrorCode.UNREACHABLE, what + ": " + reasons + "; check the addresses and that the cluster runs");
    }
}
