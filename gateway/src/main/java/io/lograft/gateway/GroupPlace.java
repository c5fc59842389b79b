package io.lograft.gateway;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.Failures;
import io.lograft.client.core.GroupAssignment;
import io.lograft.client.core.GroupMember;
import io.lograft.client.core.GroupNews;
import io.lograft.client.core.GroupSubscription;
import io.lograft.client.core.PositionLostException;
import io.lograft.client.core.RecordMatcher;
import io.lograft.client.core.TopicView;
import io.lograft.proto.v1.Acknowledgement;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.PartitionStart;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.Records;
import io.lograft.proto.v1.SubscribeAcknowledge;
import io.lograft.proto.v1.SubscribeStart;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A subscriber's place in a consumer group: has delivered what the group gives it, and commits what it acknowledges. Of a
 * partition that is taken away nothing more is delivered; it is given up once all that was is acknowledged, or when the
 * subscriber stops making progress. Records that its filter skips count as acknowledged once all earlier ones are. Owned by its connection's loop.
 */
final class GroupPlace {
    /** The conversation. */
    interface Owner {
        /** The subscriber's address. */
        String host();

        RecordMatcher filter();

        void onGiven(List<PartitionReading> readings);

        void onTaken(List<TopicPartition> partitions);

        /** The offsets from {@code position} up to {@code logStart} were deleted before they were delivered. */
        void onGone(TopicPartition partition, long position, long logStart);

        /** The place is lost for good. */
        void onFailed(ErrorCode code, String message);
    }

    /** A subscriber that has records and says nothing for so long is taken to be stuck. */
    static final long SILENCE_MS = 300_000;

    private static final long RETRY_MS = 500;
    private static final long LEAVE_MS = 5_000;

    /** One partition that this subscriber reads, or has yet to give up. */
    private static final class Held {
        private final TopicIdPartition id;
        private final TopicPartition name;
        private final int groupEpoch;
        private PartitionReading reading;
        private long delivered;
        private long acknowledged;

        /** A subscriber works in the order of its stream, so acknowledgements up to here bring a handover closer. */
        private long deliveredAtRevocation;

        /** When it got a record after it had acknowledged all. Silence before that time does not count. */
        private long pendingSinceMs;

        private Held(TopicIdPartition id, TopicPartition name, int groupEpoch) {
            this.id = id;
            this.name = name;
            this.groupEpoch = groupEpoch;
        }

        private boolean isDone() {
            return acknowledged >= delivered;
        }
    }

    private final LoopGateway here;
    private final SubscribeStart start;
    private final SubscribedTopics topics;
    private final Delivery delivery;
    private final Owner owner;
    /**
     * Transactions commit the offsets. Such a member gives up unacknowledged records only together with its member ID: if it got
     * their partition back, a late transaction would pass the group's check and process them twice.
     */
    private final boolean transactional;

    private final GroupMember member;
    private final Handover handover;
    private final Map<TopicPartition, Held> held = new TreeMap<>();
    private final Map<TopicPartition, Held> leaving = new HashMap<>();
    private GroupAssignment acting;
    private GroupAssignment newest;
    private Timer silence;
    private Timer skipCommit;
    private int skipCommitsInFlight;
    private long heardMs;
    private boolean closed;

    GroupPlace(LoopGateway here, SubscribeStart start, SubscribedTopics topics, Delivery delivery, Owner owner) {
        this.topics = topics;
        this.here = here;
        this.start = start;
        this.delivery = delivery;
        this.owner = owner;
        this.transactional = start.getGroup().getTransactional();
        this.handover = new Handover(here.loop(), start.getGroup(), this::onHandoverTimeout);
        this.member =
                here.newMember(start.getGroup(), owner.host(), () -> here.loop().execute(this::onNews));
    }

    void join() {
        heard();
        listen();
        member.subscribe(GroupSubscription.to(topics.names()));
    }

    /** Whether what it reads is its own, as far as is known, and no commit in flight could overwrite a transaction's. */
    boolean mayRead() {
        return !member.inbox().isInDoubt() && skipCommitsInFlight == 0;
    }

    /** Commits what was acknowledged, and makes room for others; runs the task when that is done. */
    void leave(Runnable then) {
        if (closed) {
            return;
        }
        if (!transactional) {
            commitSkipped();
        }
        closed = true;
        if (skipCommit != null) {
            skipCommit.cancel();
        }
        silence.cancel();
        handover.end();
        Timer late = here.loop().schedule(LEAVE_MS, member::close);
        member.leave()
                .whenComplete((left, failed) -> here.loop().run(() -> {
                    late.cancel();
                    then.run();
                }));
    }

    // What the subscriber says and gets.

    /** The subscriber lives. */
    void heard() {
        heardMs = here.loop().clock().monotonicMs();
    }

    /** Adds what identifies this subscriber as the partition's owner. */
    Records ownerFields(TopicPartition partition) {
        return Records.newBuilder()
                .setGroupEpoch(held.get(partition).groupEpoch)
                .setMemberId(transactional ? member.inbox().memberId() : "")
                .build();
    }

    void delivered(TopicPartition partition, long offset) {
        Held of = held.get(partition);
        if (of.isDone()) {
            of.pendingSinceMs = here.loop().clock().monotonicMs();
        }
        of.delivered = offset + 1;
    }

    /** What the subscriber did not get since the partition was given to it is not its to acknowledge. */
    void acknowledge(SubscribeAcknowledge message) {
        List<GroupOffset> offsets = new ArrayList<>();
        boolean progress = false;
        for (Acknowledgement acknowledged : message.getRecordsList()) {
            Held of;
            try {
                of = find(acknowledged);
            } catch (LograftException malformed) {
                owner.onFailed(malformed.code(), malformed.getMessage());
                return;
            }
            long next = acknowledged.getOffset() + 1;
            if (of != null && next > of.acknowledged && next <= of.delivered) {
                progress |= of.acknowledged < of.deliveredAtRevocation;
                of.acknowledged = next;
                if (!transactional) {
                    passSkipped(of);
                }
                offsets.add(offset(of, of.acknowledged));
            }
        }
        if (!transactional) {
            commit(offsets);
        } else if (skipCommit == null && !owner.filter().matchesAll()) {
            // Not at once, because that commit holds up the delivery.
            skipCommit = here.loop().schedule(Skips.REPORT_MS, () -> {
                skipCommit = null;
                commitSkipped();
            });
        }
        if (progress && handover.isRunning()) {
            handover.await();
        }
        leaving.values().removeIf(Held::isDone);
        settleIfDone();
    }

    /** Null if the subscriber does not have the partition. */
    private Held find(Acknowledgement acknowledged) {
        String topic = topics.resolve(acknowledged.getTopic(), "an acknowledgement");
        TopicPartition partition = new TopicPartition(topic, acknowledged.getPartition());
        return held.getOrDefault(partition, leaving.get(partition));
    }

    /** Commits past the skipped records of each partition whose delivered records are all acknowledged. */
    void commitSkipped() {
        List<GroupOffset> offsets = new ArrayList<>();
        for (Held each : held.values()) {
            if (passSkipped(each)) {
                offsets.add(offset(each, each.acknowledged));
            }
        }
        if (!transactional || offsets.isEmpty()) {
            commit(offsets);
            return;
        }
        skipCommitsInFlight++;
        member.commit(acting.serial(), offsets)
                .whenComplete((done, failed) -> here.loop().execute(() -> {
                    skipCommitsInFlight--;
                    if (!closed && failed != null) {
                        expel(Failures.of(failed).getMessage());
                    } else if (!closed) {
                        delivery.pump();
                    }
                }));
    }

    /** Counts the records after the last delivered one as acknowledged, if that one is. Returns whether there were any. */
    private boolean passSkipped(Held of) {
        if (owner.filter().matchesAll() || of.reading == null || !of.isDone() || of.reading.next() <= of.acknowledged) {
            return false;
        }
        of.delivered = of.reading.next();
        of.acknowledged = of.delivered;
        return true;
    }

    /** The epoch may be that of a later record, which detects the same truncations. */
    private static GroupOffset offset(Held of, long next) {
        return GroupOffset.newBuilder()
                .setTopicId(ByteString.copyFrom(of.id.topicId().toBytes()))
                .setPartition(of.id.partition())
                .setOffset(next)
                .setLeaderEpoch(of.reading.lastEpoch())
                .setLeaderEpochKnown(of.reading.lastEpoch() == 0)
                .build();
    }

    /** What cannot be committed is delivered again: to whoever has the partition then. */
    private void commit(List<GroupOffset> offsets) {
        if (!offsets.isEmpty()) {
            member.commit(acting.serial(), offsets).whenComplete((done, failed) -> {
                // The group has no memory for a first offset. Without one, the next subscriber would skip records.
                if (failed != null && Failures.of(failed).code() == ErrorCode.THROTTLED) {
                    here.loop().execute(() -> {
                        if (!closed) {
                            owner.onFailed(
                                    ErrorCode.THROTTLED, Failures.of(failed).getMessage());
                        }
                    });
                }
            });
        }
    }

    private void listen() {
        silence = here.loop().schedule(SILENCE_MS / 10, () -> {
            long limitMs = Math.max(SILENCE_MS, handover.timeoutMs());
            long sinceMs = here.loop().clock().monotonicMs() - limitMs;
            if (heardMs <= sinceMs
                    && held.values().stream().anyMatch(each -> !each.isDone() && each.pendingSinceMs <= sinceMs)) {
                owner.onFailed(
                        ErrorCode.TIMED_OUT,
                        "the subscriber has unacknowledged records and sent nothing for " + limitMs
                                + " ms, so its partitions are reassigned to other members; acknowledge"
                                + " earlier, or request fewer at a time");
            } else {
                listen();
            }
        });
    }

    // What the group says.

    private void onNews() {
        GroupNews news = closed ? null : member.inbox().take();
        if (news != null && news.lost() != null) {
            if (transactional) {
                expel(news.lost().getMessage());
                return;
            }
            newest = null;
            takeAway(List.copyOf(held.keySet()));
            leaving.clear();
            handover.end();
        }
        if (news != null && news.failure() != null) {
            owner.onFailed(news.failure().code(), news.failure().getMessage());
            return;
        }
        if (news != null && news.assignment() != null) {
            newest = news.assignment();
            act();
        }
        if (!closed) {
            delivery.pump();
        }
    }

    /** Goes over to the newest assignment, once the one before is done with. */
    private void act() {
        if (newest == null || !leaving.isEmpty()) {
            return;
        }
        commitSkipped();
        acting = newest;
        newest = null;
        takeAway(held.entrySet().stream()
                .filter(each -> !acting.partitions().containsKey(each.getValue().id))
                .map(Map.Entry::getKey)
                .toList());
        Map<String, List<Held>> added = new TreeMap<>();
        for (TopicIdPartition id : new TreeSet<>(acting.partitions().keySet())) {
            TopicPartition name = acting.partitions().get(id);
            if (!held.containsKey(name)) {
                Held one = new Held(id, name, acting.groupEpoch());
                held.put(name, one);
                added.computeIfAbsent(name.topic(), topic -> new ArrayList<>()).add(one);
            }
        }
        added.values().forEach(this::begin);
        if (leaving.isEmpty()) {
            member.settle(acting);
        } else {
            Stream.concat(held.values().stream(), leaving.values().stream())
                    .forEach(each -> each.deliveredAtRevocation = each.delivered);
            handover.await();
        }
    }

    private void onHandoverTimeout() {
        if (transactional) {
            expel("it had revoked partitions, and acknowledged nothing for handover_timeout_ms="
                    + handover.timeoutMs());
            return;
        }
        leaving.clear();
        settleIfDone();
    }

    private void expel(String reason) {
        owner.onFailed(
                ErrorCode.UNKNOWN_MEMBER,
                "the transactional subscriber is no longer a member of its group (" + reason + "); subscribe again");
    }

    private void settleIfDone() {
        if (handover.isRunning() && leaving.isEmpty()) {
            handover.end();
            member.settle(acting);
            act();
        }
    }

    private void takeAway(List<TopicPartition> partitions) {
        if (partitions.isEmpty()) {
            return;
        }
        for (TopicPartition partition : partitions) {
            Held gone = held.remove(partition);
            delivery.drop(partition);
            if (!gone.isDone()) {
                leaving.put(partition, gone);
            }
        }
        owner.onTaken(partitions);
    }

    // Where it reads.

    /** @param added partitions of one topic */
    private void begin(List<Held> added) {
        if (added.isEmpty() || closed) {
            return;
        }
        here.topics().find(added.get(0).name.topic(), new TopicDirectory.Found() {
            @Override
            public void onTopic(TopicView topic) {
                begin(added, topic);
            }

            @Override
            public void onFailed(LograftException why) {
                beginLater(added);
            }
        });
    }

    private void begin(List<Held> added, TopicView topic) {
        SubscribeStart.Builder wanted =
                SubscribeStart.newBuilder().setTopic(topic.name()).setReadUncommitted(start.getReadUncommitted());
        for (Held one : added) {
            PartitionStart.Builder from = wanted.addPartitionsBuilder().setPartition(one.id.partition());
            GroupOffset committed = acting.offsets().get(one.id);
            if (committed != null) {
                from.setStart(Position.newBuilder().setOffset(committed.getOffset()));
                // An omitted epoch would look like a truncation.
                if (committed.getLeaderEpoch() != 0 || committed.getLeaderEpochKnown()) {
                    from.setLeaderEpoch(committed.getLeaderEpoch());
                }
            } else if (start.hasStart()) {
                from.setStart(start.getStart());
            }
        }
        SubscriptionPlan plan = new SubscriptionPlan(wanted.build(), topic);
        plan.resolve(here.offsets())
                .whenComplete((readings, failed) -> here.loop().run(() -> {
                    boolean known = failed == null && added.get(0).id.topicId().equals(topic.id());
                    begun(added, known ? readings : List.of());
                }));
    }

    /** Partitions whose leaders did not tell, or of which this node has yet to hear, are tried again. */
    private void begun(List<Held> added, List<PartitionReading> readings) {
        Map<Integer, PartitionReading> found = new HashMap<>();
        readings.forEach(reading -> found.put(reading.partition().partition(), reading));
        List<Held> later = new ArrayList<>();
        List<PartitionReading> given = new ArrayList<>();
        List<GroupOffset> first = new ArrayList<>();
        for (Held one : added) {
            PartitionReading reading = found.get(one.id.partition());
            if (closed || held.get(one.name) != one) {
                continue;
            }
            if (reading == null) {
                later.add(one);
                continue;
            }
            one.reading = reading;
            one.delivered = reading.next();
            one.acknowledged = reading.next();
            given.add(reading);
            if (!acting.offsets().containsKey(one.id)) {
                first.add(offset(one, reading.next()));
            }
        }
        beginLater(later);
        if (transactional && !first.isEmpty()) {
            deliverAfterCommit(first, given, added);
        } else if (!given.isEmpty()) {
            // Where nothing was committed, whoever reads next must not begin anywhere else.
            commit(first);
            deliver(given);
        }
    }

    /** A commit of the start position that was still in flight could overwrite the offset of the first transaction. */
    private void deliverAfterCommit(List<GroupOffset> first, List<PartitionReading> given, List<Held> added) {
        member.commit(acting.serial(), first)
                .whenComplete((done, failed) -> here.loop().execute(() -> {
                    Set<Held> expected = new HashSet<>(added);
                    List<PartitionReading> kept = given.stream()
                            .filter(reading -> expected.contains(held.get(reading.partition())))
                            .toList();
                    if (closed || kept.isEmpty()) {
                        return;
                    }
                    if (failed == null) {
                        deliver(kept);
                    } else {
                        expel(Failures.of(failed).getMessage());
                    }
                }));
    }

    private void deliver(List<PartitionReading> given) {
        owner.onGiven(given);
        given.forEach(delivery::begin);
        delivery.pump();
    }

    private void beginLater(List<Held> added) {
        if (!added.isEmpty()) {
            here.loop()
                    .schedule(
                            RETRY_MS,
                            () -> begin(added.stream()
                                    .filter(one -> held.get(one.name) == one)
                                    .toList()));
        }
    }

    /**
     * A partition stopped. Records that are gone from the log are reported, a topic that was deleted will be taken away; with
     * anything else nobody would read the partition, so the subscriber has to know.
     */
    void onStopped(TopicPartition partition, LograftException why) {
        if (why instanceof PositionLostException lost) {
            resume(held.get(partition), lost);
        } else if (why.code() != ErrorCode.UNKNOWN_TOPIC) {
            owner.onFailed(why.code(), partition + ": " + why.getMessage());
        }
    }

    /** After a truncation, new records reuse offsets that were delivered or acknowledged before. */
    private void resume(Held one, PositionLostException lost) {
        long valid = lost.validOffset();
        if (valid > lost.position()) {
            owner.onGone(lost.partition(), lost.position(), valid);
        }
        boolean unacknowledged = !one.isDone() && one.delivered > valid;
        List<GroupOffset> lowered = new ArrayList<>();
        one.reading = new PartitionReading(lost.partition(), valid, PartitionReading.NEVER, PartitionReading.NEVER);
        one.delivered = Math.min(one.delivered, valid);
        if (one.acknowledged > valid) {
            one.acknowledged = valid;
            lowered.add(offset(one, valid));
        }
        if (transactional && !lowered.isEmpty()) {
            deliverAfterCommit(lowered, List.of(one.reading), List.of(one));
            return;
        }
        commit(lowered);
        if (unacknowledged && !transactional) {
            // A late acknowledgement of a truncated record would commit the new one at its offset.
            owner.onFailed(
                    ErrorCode.DIVERGED,
                    lost.partition() + " was truncated at offset " + valid
                            + ", below records that were delivered; subscribe again");
        } else {
            delivery.begin(one.reading);
        }
    }
}
