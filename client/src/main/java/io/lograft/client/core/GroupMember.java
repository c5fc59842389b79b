package io.lograft.client.core;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.Rng;
import io.lograft.base.Timer;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.v1.Assignment;
import io.lograft.proto.v1.CommitResult;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.JoinRequest;
import io.lograft.proto.v1.Joined;
import io.lograft.proto.v1.MemberStart;
import io.lograft.proto.v1.Released;
import java.util.Collection;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * One member of a consumer group: finds the coordinator, stays in the group whatever becomes of connections and nodes, and
 * hands what the group says to the {@link #inbox}. {@code OUT} until it subscribes; then {@code SEARCHING} for the
 * coordinator, {@code JOINING} until it has let the member in, {@code IN}; after a failure {@code WAITING} before the next
 * search. When the group has gone on without it, all that it had is lost, and it joins anew. Owned by the client's loop.
 */
public final class GroupMember implements MetadataListener {
    private static final Logger LOG = LogManager.getLogger(GroupMember.class);
    private static final long WARN_INTERVAL_MS = 60_000;

    private enum State {
        OUT,
        SEARCHING,
        JOINING,
        IN,
        WAITING
    }

    private static final long SEARCH_MS = 20_000;

    /** A coordinator that takes longer to admit the member is given up. */
    private static final long JOIN_MS = 5_000;

    /** A connection that lasted for so long was a good one: its end is no sign of trouble. */
    private static final long GOOD_MS = 1_000;

    private final AttemptTimeout joinTimeout = new AttemptTimeout(JOIN_MS);
    private final GroupSettings settings;

    private final Net net;
    private final EventLoop loop;
    private final MetadataWatch metadata;
    private final Rng rng;
    private final ClientCounters counters;
    private final Runnable onNews;
    private final GroupCalls calls;
    private final GroupInbox inbox = new GroupInbox();
    private final OffsetCommits commits;
    private final Streams streams = new Streams();

    private State state = State.OUT;
    private GroupSubscription subscription;
    private GroupConnection connection;
    private StreamAssignments assignments;
    private Set<TopicIdPartition> assigned = Set.of();
    private String memberId;
    private boolean resuming;
    private boolean presented;
    private long sessionTimeoutMs;
    private long serials;
    private long firstSerial;
    private int searches;
    private int failures;
    private long nextWarningMs = Long.MIN_VALUE;
    private long refusedSinceMs = -1;
    private Timer doubt;
    private CompletableFuture<Void> leaving;
    private boolean mayLeave;

    /**
     * @param onNews told, on the loop, when there is something to take from the inbox
     */
    public GroupMember(
            GroupSettings settings,
            Net net,
            EventLoop loop,
            MetadataWatch metadata,
            Rng rng,
            ClientCounters counters,
            Runnable onNews) {
        this.settings = settings;
        this.net = net;
        this.loop = loop;
        this.metadata = metadata;
        this.rng = rng;
        this.counters = counters;
        this.onNews = onNews;
        this.calls = new GroupCalls(new AdminCalls(net, loop, metadata, settings.retryBackoff(), rng).impatient());
        this.commits = new OffsetCommits(loop, settings.retryBackoff(), rng, counters);
        this.sessionTimeoutMs = settings.sessionTimeoutMs();
    }

    /** What the group says; from any thread. */
    public GroupInbox inbox() {
        return inbox;
    }

    /** Reads these topics and no others; joins the group if it is not in it. */
    public void subscribe(GroupSubscription wanted) {
        subscription = wanted;
        if (state == State.OUT) {
            join();
        } else if (connection != null) {
            connection.send(
                    JoinRequest.newBuilder().setSubscription(wanted.toMessage()).build());
        }
    }

    /** Joins again if it is not in the group and has subscribed: after a failure, or after {@link #abandon}. */
    public void join() {
        if (state == State.OUT && subscription != null && leaving == null) {
            metadata.addListener(this);
            metadata.beginWatching();
            beginMembership();
            search();
        }
    }

    /**
     * Commits offsets of partitions that the reader has. Commits are made in their order, and again when an answer is lost.
     * Completes on the loop; fails with {@link ErrorCode#UNKNOWN_MEMBER} if the group has gone on without the member, with
     * {@link ErrorCode#NOT_ASSIGNED} or {@link ErrorCode#UNKNOWN_TOPIC} if some offsets were refused.
     *
     * @param serial of the assignment that the reader acts by: one of a membership that is over commits nothing
     */
    public CompletableFuture<Void> commit(long serial, Collection<GroupOffset> offsets) {
        if (state == State.OUT || serial < firstSerial) {
            counters.commitFailed();
            return CompletableFuture.failedFuture(new LograftException(
                    ErrorCode.UNKNOWN_MEMBER,
                    "the offsets were not committed: group '" + settings.group()
                            + "' removed this member, and other members may have consumed further; poll to"
                            + " get the current assignment"));
        }
        return commits.add(offsets);
    }

    /**
     * The reader has acted on an assignment: what is missing in it is no longer read. Tells the group once all that was
     * committed until now is answered.
     */
    public void settle(GroupAssignment assignment) {
        commits.afterAll(() -> {
            inbox.settled(assignment.serial());
            releaseIfDue();
        });
    }

    /** Leaves the group at once, for the reader has fallen silent. Everything is lost; {@link #join} begins anew. */
    public void abandon(LograftException why) {
        if (state != State.OUT) {
            lose(why);
            close();
        }
    }

    /**
     * Leaves the group once all commits are answered; completes when nothing is left to say. A member with an instance id
     * keeps its place for whoever comes with the same one.
     */
    public CompletableFuture<Void> leave() {
        if (leaving == null) {
            leaving = new CompletableFuture<>();
            commits.afterAll(() -> {
                mayLeave = true;
                leaveIfPossible();
            });
        }
        return leaving;
    }

    /** Leaves the group at once; commits that are not answered fail. */
    public void close() {
        if (state == State.IN && !settings.isStatic()) {
            connection.leave();
        } else if (connection != null) {
            connection.close();
        }
        end();
    }

    @Override
    public void onView(ClusterView before, ClusterView after) {
        if (connection != null && isOutOfService(connection.address())) {
            connection.abort(ErrorCode.UNREACHABLE, "it is out of service");
        }
    }

    private void beginMembership() {
        memberId = new UUID(rng.nextLong(), rng.nextLong()).toString();
        resuming = false;
        presented = false;
        firstSerial = serials + 1;
    }

    private void search() {
        state = State.SEARCHING;
        int search = ++searches;
        calls.findCoordinator(settings.group(), SEARCH_MS)
                .whenComplete((found, failed) -> loop.run(() -> {
                    if (search != searches || state != State.SEARCHING) {
                        return;
                    }
                    if (found == null) {
                        refused(Failures.of(failed), null);
                    } else if (isOutOfService(found)) {
                        searchLater();
                    } else {
                        connect(found);
                    }
                }));
    }

    private void connect(Address coordinator) {
        state = State.JOINING;
        presented = true;
        assignments = new StreamAssignments();
        connection = new GroupConnection(coordinator, loop, streams);
        connection.open(
                net,
                joinTimeout.nextMs(),
                MemberStart.newBuilder()
                        .setGroup(settings.group())
                        .setMemberId(memberId)
                        .setClientHost(settings.clientHost())
                        .setResuming(resuming)
                        .setInstanceId(settings.instanceId())
                        .setClientId(settings.clientId())
                        .setRack(settings.rack())
                        .setSubscription(subscription.toMessage())
                        .setAssignor(settings.assignor())
                        .setSessionTimeoutMs(settings.sessionTimeoutMs())
                        .setRebalanceTimeoutMs(settings.rebalanceTimeoutMs())
                        .build());
    }

    private void onJoined(GroupConnection from, Joined message) {
        state = State.IN;
        joinTimeout.reset();

        resuming = true;
        refusedSinceMs = -1;
        sessionTimeoutMs = message.getSessionTimeoutMs();
        endDoubt();
        commits.begin(
                commit -> from.send(JoinRequest.newBuilder().setCommit(commit).build()));
        leaveIfPossible();
    }

    private void onAssignment(Assignment message) {
        assignments.apply(message, ++serials);
        GroupAssignment newest = assignments.newest();
        if (!newest.partitions().keySet().equals(assigned)) {
            assigned = newest.partitions().keySet();
            counters.rebalanced();
        }
        inbox.offer(newest, memberId);
        releaseIfDue();
        onNews.run();
    }

    private void releaseIfDue() {
        if (state == State.IN && assignments.isReleaseOwed() && inbox.holdsNothingBeyond(assignments.newest())) {
            connection.send(JoinRequest.newBuilder()
                    .setReleased(Released.newBuilder().setAssignment(assignments.release()))
                    .build());
        }
    }

    private void onEnd(GroupConnection ended, LograftException why, Address coordinator) {
        state = State.WAITING;
        connection = null;
        commits.interrupt();
        if (ended.isJoined()) {
            counters.streamBroke();
            beginDoubt();
            if (ended.ageMs() >= GOOD_MS) {
                failures = 0;
            }
        } else {
            joinTimeout.onFailure(why.code());
        }
        if (why.code() == ErrorCode.UNKNOWN_MEMBER) {
            lose(why);
            beginMembership();
            searchLater();
        } else if (failures == 0 && ended.isJoined() && why.code() == ErrorCode.UNREACHABLE) {
            // The connection broke, and the coordinator may well be there: it will not wait for long.
            failures++;
            connectUnlessOutOfService(ended.address());
        } else {
            refused(why, coordinator);
        }
    }

    private void refused(LograftException why, Address coordinator) {
        if (why.code() == ErrorCode.THROTTLED && loop.clock().monotonicMs() >= nextWarningMs) {
            nextWarningMs = loop.clock().monotonicMs() + WARN_INTERVAL_MS;
            LOG.warn("Cannot join group '{}' yet, retrying: {}", settings.group(), why.getMessage());
        }
        if (why.code() == ErrorCode.INSTANCE_ID_IN_USE && !isWorthWaiting()) {
            fail(why);
        } else if (!why.code().retriable()) {
            fail(why);
        } else if (coordinator != null && failures == 0) {
            failures++;
            connectUnlessOutOfService(coordinator);
        } else {
            searchLater();
        }
    }

    /** Whoever has the instance id may have died in silence: then its session ends in time. */
    private boolean isWorthWaiting() {
        long nowMs = loop.clock().monotonicMs();
        refusedSinceMs = refusedSinceMs < 0 ? nowMs : refusedSinceMs;
        return nowMs - refusedSinceMs <= settings.sessionTimeoutMs();
    }

    private void connectUnlessOutOfService(Address coordinator) {
        if (isOutOfService(coordinator)) {
            searchLater();
        } else {
            connect(coordinator);
        }
    }

    private void searchLater() {
        if (leaving != null && !presented) {
            end();
            return;
        }
        state = State.WAITING;
        int search = ++searches;
        loop.schedule(settings.retryBackoff().delayMs(++failures, rng), () -> {
            if (search == searches && state == State.WAITING) {
                search();
            }
        });
    }

    private boolean isOutOfService(Address coordinator) {
        return metadata.view().brokers().values().stream()
                .anyMatch(broker -> broker.fenced() && broker.address().equals(coordinator));
    }

    private void lose(LograftException why) {
        firstSerial = serials + 1;
        assigned = Set.of();
        inbox.lose(why);
        commits.failAll(why);
        endDoubt();
        onNews.run();
    }

    private void fail(LograftException why) {
        if (resuming) {
            lose(why);
        }
        inbox.fail(why);
        end();
        onNews.run();
    }

    private void leaveIfPossible() {
        if (mayLeave && (state == State.IN || state == State.OUT || !presented || settings.isStatic())) {
            close();
        }
    }

    /** The member is in no group and wants into none, until it is told so. */
    private void end() {
        if (state != State.OUT) {
            state = State.OUT;
            connection = null;
            searches++;
            endDoubt();
            metadata.endWatching();
            metadata.removeListener(this);
            commits.interrupt();
            commits.failAll(Failures.closed("member of group '" + settings.group() + "'"));
        }
        if (leaving != null) {
            leaving.complete(null);
        }
    }

    /**
     * The coordinator counts from the member's last word, which may be long before its connection was seen to break: half of
     * the session is left for that.
     */
    private void beginDoubt() {
        if (doubt == null) {
            doubt = loop.schedule(sessionTimeoutMs / 2, () -> inbox.doubt(true));
        }
    }

    private void endDoubt() {
        if (doubt != null) {
            doubt.cancel();
            doubt = null;
        }
        if (inbox.isInDoubt()) {
            inbox.doubt(false);
            onNews.run();
        }
    }

    /** What connections report; a class of its own, so that nobody else can. */
    private final class Streams implements GroupConnection.Owner {
        @Override
        public void onJoined(GroupConnection from, Joined message) {
            GroupMember.this.onJoined(from, message);
        }

        @Override
        public void onAssignment(GroupConnection from, Assignment message) {
            GroupMember.this.onAssignment(message);
        }

        @Override
        public void onCommitted(CommitResult result) {
            commits.onResult(result);
        }

        @Override
        public void onEnd(GroupConnection from, LograftException why, Address coordinator) {
            GroupMember.this.onEnd(from, why, coordinator);
        }
    }
}
