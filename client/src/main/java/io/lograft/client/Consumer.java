package io.lograft.client;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.ConsumerCore;
import io.lograft.client.core.Failures;
import io.lograft.client.core.GroupSubscription;
import io.lograft.client.core.OffsetSpec;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Reads partitions, each in order, without gaps and without repeats, also while leaders change: a missing leader means
 * waiting, never a failure. What was fetched and not yet polled takes at most {@code fetch.max.bytes}, however slow the
 * application is.
 *
 * <p>Either the application says which partitions ({@link #assign}), or the consumer shares topics with others of its
 * group ({@link #subscribe}), each partition being read by one of them. The group remembers how far it has come by what
 * is committed. A record that a poll returned and nobody committed is returned again, to this consumer or another, once
 * its partition has moved; all others are returned once.
 *
 * <p>For one thread at a time: a call while another thread is inside fails with {@link
 * java.util.ConcurrentModificationException}, which names both. Only {@link #wakeup} and {@link #close} may come from
 * another. Nothing here may be called from callbacks, for they run on the client's thread.
 */
public final class Consumer implements AutoCloseable {
    private static final long CLOSE_LIMIT_S = 5;

    private final int maxPollRecords;
    private final long apiTimeoutMs;
    private final ConsumerCore core;
    private final AssignedPartitions partitions;
    private final ConsumerGroup group;
    private final PartitionOffsets offsets;
    private final EventLoop loop;
    private final Runnable onClosed;
    private final SoleThread thread;
    private final List<ConsumerInterceptor> interceptors;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final AtomicReference<Thread> closer = new AtomicReference<>();
    private volatile boolean closed;

    Consumer(
            ConsumerConfig config,
            ConsumerCore core,
            AssignedPartitions partitions,
            ConsumerGroup group,
            PartitionOffsets offsets,
            EventLoop loop,
            Runnable onClosed) {
        this.maxPollRecords = config.maxPollRecords();
        this.apiTimeoutMs = config.apiTimeoutMs();
        this.core = core;
        this.partitions = partitions;
        this.group = group;
        this.offsets = offsets;
        this.loop = loop;
        this.onClosed = onClosed;
        this.thread = new SoleThread(loop);
        this.interceptors = config.interceptors();
    }

    /**
     * Reads these partitions and no others. Positions and pauses of partitions that stay are kept; new ones begin where the
     * group is, if the consumer has one, else where {@code auto.offset.reset} says, unless a seek comes before the next
     * poll.
     *
     * @throws IllegalStateException while it is subscribed
     */
    public void assign(Collection<TopicPartition> partitions) {
        run("assign", () -> group.assign(partitions));
    }

    /** What is being read. */
    public Set<TopicPartition> assignment() {
        return call("assignment", partitions::all);
    }

    /** As {@link #subscribe(Collection, RebalanceListener)}, without a listener. */
    public void subscribe(Collection<String> topics) {
        subscribe(topics, RebalanceListener.NONE);
    }

    /**
     * Shares these topics, and no others, with the members of the group {@code group.id}. Topics may be created later.
     * Polls then take partitions and give them up, as the group changes.
     *
     * @param topics none to {@linkplain #unsubscribe unsubscribe}
     * @throws IllegalStateException while partitions are assigned by {@link #assign}
     */
    public void subscribe(Collection<String> topics, RebalanceListener listener) {
        if (topics.isEmpty()) {
            unsubscribe();
        } else {
            run("subscribe", () -> group.subscribe(GroupSubscription.to(topics), listener));
        }
    }

    /** As {@link #subscribe(SubscriptionPattern, RebalanceListener)}, without a listener. */
    public void subscribe(SubscriptionPattern pattern) {
        subscribe(pattern, RebalanceListener.NONE);
    }

    /** As {@link #subscribe(Collection, RebalanceListener)}, to all topics whose names match. */
    public void subscribe(SubscriptionPattern pattern, RebalanceListener listener) {
        run("subscribe", () -> group.subscribe(GroupSubscription.matching(pattern.pattern()), listener));
    }

    /** The topics that it subscribed to; with a pattern, those of which it reads something. */
    public Set<String> subscription() {
        return call("subscription", group::subscription);
    }

    /**
     * Reads nothing any more. A member commits as for {@link #close}, gives up its partitions and leaves its
     * group.
     */
    public void unsubscribe() {
        run("unsubscribe", group::leave);
    }

    /** The next poll returns records from this offset on. */
    public void seek(TopicPartition partition, long offset) {
        if (offset < 0) {
            throw new IllegalArgumentException("offset must be 0 or more, was " + offset);
        }
        run("seek", () -> partitions.seek(partition, offset));
    }

    /** Seeks to an offset with its leader epoch, by which this consumer and its commits detect a truncation. */
    public void seek(TopicPartition partition, OffsetAndMetadata position) {
        run("seek", () -> partitions.seek(partition, position.offset(), position.leaderEpoch()));
    }

    /** The next poll returns records from the first one that the log holds. */
    public void seekToBeginning(Collection<TopicPartition> which) {
        run("seekToBeginning", () -> which.forEach(partition -> partitions.seek(partition, OffsetSpec.EARLIEST)));
    }

    /** The next poll returns records that are written from about now on. */
    public void seekToEnd(Collection<TopicPartition> which) {
        run("seekToEnd", () -> which.forEach(partition -> partitions.seek(partition, OffsetSpec.LATEST)));
    }

    /**
     * The next poll returns records from the first one whose time stamp is this or later, in ms since 1970 UTC; from the
     * end if there is none.
     */
    public void seekToTime(TopicPartition partition, long timestampMs) {
        run("seekToTime", () -> partitions.seek(partition, OffsetSpec.at(timestampMs)));
    }

    /**
     * Polls return nothing of these partitions until they are resumed, and nothing is fetched or held of them. Positions
     * stay, and may be moved.
     */
    public void pause(Collection<TopicPartition> which) {
        run("pause", () -> partitions.pause(which));
    }

    /** Polls return records of these partitions again, from where they were paused or from where they were moved to. */
    public void resume(Collection<TopicPartition> which) {
        run("resume", () -> partitions.resume(which));
    }

    /** The partitions that are paused. */
    public Set<TopicPartition> paused() {
        return call("paused", partitions::paused);
    }

    /**
     * Records, in order within each partition; waits up to this long for the first.
     *
     * @return empty if there are none in time, or {@link #wakeup} came, or {@link #close}, or the thread was interrupted
     * @throws LograftException what the application must decide about: the topic does not exist, the position is gone
     *     ({@link io.lograft.client.core.PositionLostException}), a batch is corrupt, the group does not let it in. Other
     *     partitions go on at the next poll
     */
    public List<ConsumerRecord> poll(Duration timeout) {
        return call("poll", () -> intercepted(partitions.poll(timeout, maxPollRecords)));
    }

    /**
     * One record after the other, in order within each partition. The loop ends with {@link #wakeup}, {@link #close}, or
     * when the thread is interrupted, also while records are at hand; failures are thrown as by {@link #poll}, and a new loop goes on after them.
     */
    public Iterable<ConsumerRecord> records() {
        return records(AssignedPartitions.FOREVER);
    }

    /** As {@link #records()}; the loop also ends when there was nothing for so long. */
    public Iterable<ConsumerRecord> records(Duration idle) {
        return () -> new RecordIterator(() -> {
            List<ConsumerRecord> next = isClosed() ? List.of() : call("records", () -> pollOne(idle));
            return next.isEmpty() ? null : next.get(0);
        });
    }

    /** The offset of the next record that poll will return; asks for it if need be, up to {@code default.api.timeout.ms}. */
    public long position(TopicPartition partition) {
        return call("position", () -> partitions.position(partition));
    }

    /** The end of what was committed when last heard; -1 before that. Asks nobody. */
    public long highWatermark(TopicPartition partition) {
        return call("highWatermark", () -> partitions.find(partition).highWatermark());
    }

    /** How many records were committed, when last heard, that poll has not yet returned. Asks nobody. */
    public OptionalLong currentLag(TopicPartition partition) {
        return call("currentLag", () -> partitions.find(partition).lag());
    }

    /** For each partition the first offset that its log holds. Waits up to {@code default.api.timeout.ms}. */
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return call("beginningOffsets", () -> offsets.find(partitions, OffsetSpec.EARLIEST, apiTimeoutMs));
    }

    /** As {@link #beginningOffsets(Collection)}, with a time limit of its own. */
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return call("beginningOffsets", () -> offsets.find(partitions, OffsetSpec.EARLIEST, toMillis(timeout)));
    }

    /**
     * For each partition the offset that follows its last committed record, once its leader knows that. Waits up to
     * {@code default.api.timeout.ms}.
     */
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return call("endOffsets", () -> offsets.find(partitions, OffsetSpec.LATEST, apiTimeoutMs));
    }

    /** As {@link #endOffsets(Collection)}, with a time limit of its own. */
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return call("endOffsets", () -> offsets.find(partitions, OffsetSpec.LATEST, toMillis(timeout)));
    }

    /** For each partition the first record whose time stamp is this or later; none if there is no such record. */
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestampsMs) {
        return call("offsetsForTimes", () -> offsets.findTimes(timestampsMs, apiTimeoutMs));
    }

    /** As {@link #offsetsForTimes(Map)}, with a time limit of its own. */
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(
            Map<TopicPartition, Long> timestampsMs, Duration timeout) {
        return call("offsetsForTimes", () -> offsets.findTimes(timestampsMs, toMillis(timeout)));
    }

    /** All partitions of a topic. Waits up to {@code default.api.timeout.ms}. */
    public List<TopicPartition> partitionsOf(String topic) {
        return call("partitionsOf", () -> offsets.partitionsOf(topic, apiTimeoutMs));
    }

    /** Commits all that polls returned, and waits for it up to {@code default.api.timeout.ms}. */
    public void commitSync() {
        run("commitSync", () -> {
            partitions.awaitStarts();
            await(group.commit(partitions.done(false)));
        });
    }

    /**
     * Commits these offsets, and waits for it up to {@code default.api.timeout.ms}. A lost answer is asked for again, and an
     * earlier commit never overtakes a later one.
     *
     * @param offsets for each partition the {@linkplain OffsetAndMetadata#after next record to read}
     * @throws LograftException {@link ErrorCode#UNKNOWN_MEMBER}, {@link ErrorCode#NOT_ASSIGNED}: the group has given the
     *     partitions to others, which read on from what was committed before. {@link ErrorCode#GROUP_NOT_EMPTY}: partitions
     *     were assigned by hand while the group has members. {@link ErrorCode#TIMED_OUT}: it may still be committed
     */
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        run("commitSync", () -> await(group.commit(offsets)));
    }

    /** As {@link #commitSync()}, without waiting; completes on the client's thread, which must not be kept. */
    public CompletableFuture<Void> commitAsync() {
        return call("commitAsync", () -> group.commit(partitions.done(false)));
    }

    /** As {@link #commitSync(Map)}, without waiting; completes on the client's thread, which must not be kept. */
    public CompletableFuture<Void> commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        return call("commitAsync", () -> group.commit(offsets));
    }

    /**
     * What the group has committed in these partitions, by whomever; those without are missing. Waits up to {@code
     * default.api.timeout.ms}.
     */
    public Map<TopicPartition, OffsetAndMetadata> committed(Collection<TopicPartition> which) {
        return call("committed", () -> group.committed(which));
    }

    /**
     * The generation of the group from which the partitions come that are read now; -1 if it gave none. It grows with each
     * change of the group, so a store that keeps results and offsets together can refuse a consumer whose partition was
     * given to another since: the other one's is higher.
     */
    public int groupEpoch() {
        return call("groupEpoch", group::groupEpoch);
    }

    /**
     * Identifies this consumer to {@link Producer#sendOffsetsToTransaction}.
     *
     * @throws LograftException {@link ErrorCode#INVALID_CONFIG} without a {@code group.id} and {@code enable.auto.commit=false}
     */
    public ConsumerGroupMetadata groupMetadata() {
        return call("groupMetadata", group::metadata);
    }

    /** Ends the poll that waits, or else the next one. From any thread. */
    public void wakeup() {
        partitions.wakeUp();
    }

    /**
     * Ends the consumer and its streams; a poll that waits ends too, with what it has. A member of a group first commits
     * what earlier polls returned, if that is automatic, gives up its partitions and leaves; with a {@code group.instance.id} it
     * keeps its place. The records of the last poll are not known to be processed, and are delivered again unless
     * {@link #commitSync()} comes first. From any thread. On the
     * client's own thread it leaves without commits. Connections belong to the client.
     */
    @Override
    public void close() {
        if (loop.inLoop()) {
            // Not at once, for the caller may be a callback in the midst of what this ends.
            loop.execute(this::closeNow);
            return;
        }
        if (closer.compareAndSet(null, Thread.currentThread())) {
            partitions.wakeUp();
            try {
                if (group.isUsed()) {
                    thread.runWhenFree(TimeUnit.SECONDS.toMillis(CLOSE_LIMIT_S), this::leaveGroup);
                }
            } finally {
                loop.execute(this::closeNow);
                awaitEnd();
            }
        } else {
            awaitEnd();
        }
    }

    /** The next poll begins with these records, which the last one read and the application did not get. */
    void takeBack(List<ConsumerRecord> records) {
        run("poll", () -> partitions.goBackTo(records));
    }

    /** On the loop. */
    void closeNow() {
        if (!closed) {
            closed = true;
            partitions.close();
            group.abort();
            core.close();
            onClosed.run();
            ended.complete(null);
        }
    }

    private void leaveGroup() {
        if (!closed) {
            group.leave();
        }
    }

    private void awaitEnd() {
        try {
            ended.get(2 * CLOSE_LIMIT_S, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        } catch (TimeoutException stuck) {
            throw new LograftException(
                    ErrorCode.TIMED_OUT,
                    "the client's thread did not close the consumer within " + 2 * CLOSE_LIMIT_S
                            + " s; a callback may be blocking it: check its stack trace",
                    stuck);
        }
    }

    private void await(CompletableFuture<Void> committed) {
        try {
            committed.get(apiTimeoutMs, TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw Failures.of(failed);
        } catch (TimeoutException late) {
            throw new LograftException(
                    ErrorCode.TIMED_OUT,
                    "the commit was not confirmed within " + ConsumerConfig.DEFAULT_API_TIMEOUT_MS + "=" + apiTimeoutMs
                            + "; it is still in progress and may still succeed: check that the group has a"
                            + " coordinator",
                    late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new LograftException(
                    ErrorCode.TIMED_OUT,
                    "the thread was interrupted while it waited for a commit, which may still succeed",
                    interrupted);
        }
    }

    /** One record that the interceptors leave; nothing if none comes in time, or the loop is to end. */
    private List<ConsumerRecord> pollOne(Duration idle) {
        while (!partitions.takeWakeUp() && !Thread.currentThread().isInterrupted()) {
            List<ConsumerRecord> polled = partitions.poll(idle, 1);
            List<ConsumerRecord> left = intercepted(polled);
            if (polled.isEmpty() || !left.isEmpty()) {
                return left;
            }
        }
        return List.of();
    }

    private List<ConsumerRecord> intercepted(List<ConsumerRecord> polled) {
        if (interceptors.isEmpty() || polled.isEmpty()) {
            return polled;
        }
        List<ConsumerRecord> records = polled;
        try {
            for (ConsumerInterceptor interceptor : interceptors) {
                records = records.isEmpty() ? records : interceptor.onPoll(records);
            }
            return records;
        } catch (RuntimeException failed) {
            partitions.goBackTo(polled);
            throw failed;
        }
    }

    private <T> T call(String what, Supplier<T> action) {
        return thread.call(what, () -> {
            if (isClosed()) {
                throw new LograftException(ErrorCode.SHUTTING_DOWN, "the consumer is closed; create a new one");
            }
            return action.get();
        });
    }

    private void run(String what, Runnable action) {
        call(what, () -> {
            action.run();
            return null;
        });
    }

    /** Whoever closes it may use it until that is done: its listener commits. */
    private boolean isClosed() {
        Thread closing = closer.get();
        return closed || (closing != null && closing != Thread.currentThread());
    }

    private static long toMillis(Duration timeout) {
        return Math.min(Integer.MAX_VALUE, timeout.toMillis());
    }
}
