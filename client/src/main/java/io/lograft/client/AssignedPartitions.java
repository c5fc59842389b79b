package io.lograft.client;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.ClientCounters;
import io.lograft.client.core.ConsumerCore;
import io.lograft.client.core.ConsumerSettings;
import io.lograft.client.core.FetchQueue;
import io.lograft.client.core.Fetched;
import io.lograft.client.core.OffsetSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The partitions that a consumer reads, where it is in them, and the records that have come. Owned by the application's
 * thread.
 */
final class AssignedPartitions {
    static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE / 4);

    private static final Logger LOG = LogManager.getLogger(AssignedPartitions.class);
    private static final long START_WAIT_MS = 2_000;

    private final ConsumerSettings.Reset start;
    private final String startOption;
    private final long apiTimeoutMs;
    private final ConsumerCore core;
    private final FetchQueue queue;
    private final EventLoop loop;
    private final ClientCounters counters;
    private final RecordReader reader;
    private final List<ConsumerInterceptor> interceptors;
    private final Map<TopicPartition, AssignedPartition> assigned = new LinkedHashMap<>();
    private final List<Fetched> aside = new ArrayList<>();

    /** Partitions that began without a committed offset, until their start position is committed. */
    private final Set<TopicPartition> starting = new LinkedHashSet<>();

    private ReadingControl control = ReadingControl.NONE;
    private boolean allSought = true;
    private LograftException pendingFailure;
    private long generations;
    private long polls;
    private volatile boolean closed;

    AssignedPartitions(ConsumerConfig config, ConsumerCore core, EventLoop loop, ClientCounters counters) {
        this.start = config.start();
        this.startOption = config.startOption();
        this.apiTimeoutMs = config.apiTimeoutMs();
        this.core = core;
        this.queue = core.queue();
        this.loop = loop;
        this.counters = counters;
        this.interceptors = config.interceptors();
        this.reader = new RecordReader(config.checkCrcs(), config.decompressedBatchBytesMax());
    }

    void controlledBy(ReadingControl newControl) {
        control = newControl;
    }

    /** Ends the poll that waits, or else the next one. From any thread. */
    void wakeUp() {
        queue.wakeUp();
    }

    /** Nothing will come any more. From any thread. */
    void close() {
        closed = true;
    }

    /** Lets a poll that waits ask its control again. From any thread. */
    void nudge() {
        queue.nudge();
    }

    boolean takeWakeUp() {
        return queue.takeWakeUp();
    }

    // ---- what is read

    /** These and no others. */
    void assign(Collection<TopicPartition> partitions) {
        assigned.keySet().retainAll(Set.copyOf(partitions));
        starting.retainAll(assigned.keySet());
        partitions.forEach(partition -> assigned.computeIfAbsent(partition, AssignedPartition::new));
        allSought = false;
        List<TopicPartition> all = List.copyOf(assigned.keySet());
        loop.run(() -> core.assign(all));
    }

    /** These no longer. */
    void remove(Collection<TopicPartition> partitions) {
        List<TopicPartition> left = new ArrayList<>(assigned.keySet());
        left.removeAll(Set.copyOf(partitions));
        assign(left);
    }

    /** These as well, which a group gave under the ids of their topics. */
    void add(Map<TopicPartition, TopicIdPartition> partitions, int groupEpoch) {
        List<TopicPartition> all = new ArrayList<>(assigned.keySet());
        all.addAll(partitions.keySet());
        assign(all);
        partitions.keySet().forEach(partition -> find(partition).givenIn(groupEpoch));
        loop.run(() -> core.identify(partitions));
    }

    Set<TopicPartition> all() {
        return Set.copyOf(assigned.keySet());
    }

    /** Those for which it was never said where to begin. */
    List<TopicPartition> unsought() {
        return allSought ? List.of() : select(partition -> !partition.isSought());
    }

    AssignedPartition find(TopicPartition partition) {
        AssignedPartition found = assigned.get(partition);
        if (found == null) {
            throw new IllegalArgumentException(partition + " is not assigned; assigned are " + assigned.keySet());
        }
        return found;
    }

    // ---- from where

    void seek(TopicPartition partition, long offset) {
        long generation = find(partition).seek(offset, ++generations);
        loop.run(() -> core.seek(partition, generation, offset));
    }

    void seek(TopicPartition partition, long offset, int leaderEpoch) {
        AssignedPartition into = find(partition);
        into.seek(offset, ++generations);
        into.read(leaderEpoch);
        refetch(into);
    }

    void seek(TopicPartition partition, OffsetSpec spec) {
        long generation = find(partition).seek(-1, ++generations);
        loop.run(() -> core.seek(partition, generation, spec));
    }

    /** Reads on from where the group is. */
    void seek(TopicPartition partition, OffsetAndMetadata committed) {
        if (committed.offset() == 0 && committed.committedAtMs() < 0) {
            // The partition was added to the topic, and its log may no longer start at 0.
            seek(partition, OffsetSpec.EARLIEST);
            starting.add(partition);
            return;
        }
        seek(partition, committed.offset(), committed.leaderEpoch());
        find(partition).committed(committed);
    }

    void pause(Collection<TopicPartition> partitions) {
        partitions.stream().map(this::find).forEach(paused -> {
            paused.pause(true);
            loop.run(() -> core.pause(paused.partition()));
        });
    }

    void resume(Collection<TopicPartition> partitions) {
        partitions.stream().map(this::find).filter(AssignedPartition::isPaused).forEach(this::resume);
    }

    Set<TopicPartition> paused() {
        return Set.copyOf(select(AssignedPartition::isPaused));
    }

    /** The next poll begins with these records again. */
    void goBackTo(List<ConsumerRecord> records) {
        Set<TopicPartition> done = new HashSet<>();
        for (ConsumerRecord record : records) {
            if (assigned.containsKey(record.partition()) && done.add(record.partition())) {
                AssignedPartition into = find(record.partition());
                into.takeBack(record.offset(), record.leaderEpoch());
                refetch(into);
            }
        }
    }

    /** Reading ends. Only a later poll or a commit shows that a poll's records were processed, so positions go back before the others. */
    void forgetLastPoll() {
        assigned.values().forEach(partition -> partition.forget(polls));
    }

    /** Waits for it. */
    long position(TopicPartition partition) {
        return awaitPosition(find(partition), apiTimeoutMs);
    }

    /** Takes the start positions that are known by now and not committed; none includes records of the current poll. */
    Map<TopicPartition, OffsetAndMetadata> takeStarts() {
        if (starting.isEmpty()) {
            return Map.of();
        }
        starting.removeIf(partition -> find(partition).hasCommit());
        Map<TopicPartition, OffsetAndMetadata> starts = new LinkedHashMap<>();
        for (TopicPartition partition : starting) {
            OffsetAndMetadata position = find(partition).doneBefore(polls);
            if (position != null) {
                starts.put(partition, position);
            }
        }
        starting.removeAll(starts.keySet());
        return starts;
    }

    /** Waits briefly for start positions that are being looked up, so that the following commit includes them. */
    void awaitStarts() {
        long deadlineMs = loop.clock().monotonicMs() + Math.min(apiTimeoutMs, START_WAIT_MS);
        for (TopicPartition partition : List.copyOf(starting)) {
            try {
                if (find(partition).position() < 0) {
                    awaitPosition(find(partition), deadlineMs - loop.clock().monotonicMs());
                }
            } catch (LograftException unknown) {
                LOG.warn(
                        "The start position of {} is not known yet ({}), so it is not committed.",
                        partition,
                        unknown.code());
                if (unknown.code() != ErrorCode.TIMED_OUT && pendingFailure == null) {
                    pendingFailure = unknown;
                }
                // Later commits must not wait for the same partitions again.
                starting.removeIf(each -> find(each).position() < 0);
                return;
            }
        }
    }

    /**
     * The positions, where they are known.
     *
     * @param changedOnly leaves out what was committed last
     */
    Map<TopicPartition, OffsetAndMetadata> done(boolean changedOnly) {
        Map<TopicPartition, OffsetAndMetadata> done = new LinkedHashMap<>();
        for (AssignedPartition partition : assigned.values()) {
            OffsetAndMetadata offset = partition.doneBefore(polls + 1);
            if (offset != null && !(changedOnly && partition.isCommitted(offset))) {
                done.put(partition.partition(), offset);
            }
        }
        return done;
    }

    /** This is committed, or about to be. */
    void committed(Map<TopicPartition, OffsetAndMetadata> offsets) {
        offsets.forEach((partition, offset) -> {
            AssignedPartition of = assigned.get(partition);
            if (of != null) {
                of.committed(offset);
            }
        });
    }

    private List<TopicPartition> select(Predicate<AssignedPartition> condition) {
        return assigned.values().stream()
                .filter(condition)
                .map(AssignedPartition::partition)
                .toList();
    }

    /** Fetches again from where the application is: what was fetched beyond that was dropped. */
    private void refetch(AssignedPartition into) {
        long generation = into.refetch(++generations);
        long position = into.position();
        int lastEpoch = into.lastEpoch();
        loop.run(() -> core.seek(into.partition(), generation, position, lastEpoch));
    }

    private void resume(AssignedPartition partition) {
        partition.pause(false);
        loop.run(() -> core.resume(partition.partition()));
        if (partition.position() >= 0) {
            refetch(partition);
        }
    }

    private long awaitPosition(AssignedPartition partition, long timeoutMs) {
        beginUnsought();
        long deadlineNs = loop.clock().monotonicNs() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        boolean woken = false;
        throwSetAside(partition);
        while (partition.position() < 0) {
            long leftNs = deadlineNs - loop.clock().monotonicNs();
            Fetched next = fromQueue(leftNs);
            if (next != null) {
                setAside(next, partition);
                beginUnsought();
            } else if (leftNs <= 0 || Thread.currentThread().isInterrupted()) {
                throw new LograftException(
                        ErrorCode.TIMED_OUT,
                        "the position of " + partition.partition() + " was not returned within default.api.timeout.ms="
                                + apiTimeoutMs + ", or the thread was interrupted; check that the partition has a"
                                + " leader");
            } else {
                refuseIfClosed();
                woken = true;
            }
        }
        if (woken) {
            queue.wakeUp();
        }
        return partition.position();
    }

    /** News that poll will take later; positions are taken now, for nobody hears them twice. */
    private void setAside(Fetched next, AssignedPartition awaited) {
        AssignedPartition into = wantedBy(next);
        if (into != null && into == awaited && next.failure() != null) {
            throw next.failure();
        }
        aside.add(next);
        if (into != null && into.position() < 0 && next.position() >= 0) {
            into.relocate(next.position());
        }
    }

    /** While the position of another partition was waited for, the failure of this one may have come. */
    private void throwSetAside(AssignedPartition awaited) {
        for (Fetched news : aside) {
            if (news.failure() != null && wantedBy(news) == awaited) {
                aside.remove(news);
                throw news.failure();
            }
        }
    }

    private void beginUnsought() {
        if (allSought || !control.knowsStarts()) {
            return;
        }
        for (TopicPartition partition : unsought()) {
            if (start.isNone()) {
                throw new LograftException(
                        ErrorCode.OFFSET_OUT_OF_RANGE,
                        partition + " has no position and " + startOption + "=none; seek before polling");
            }
            seek(partition, start.position(loop.clock().wallMs()));
            starting.add(partition);
        }
        allSought = true;
    }

    private void refuseIfClosed() {
        if (closed) {
            throw new LograftException(
                    ErrorCode.SHUTTING_DOWN, "the consumer was closed during the call; create a new one");
        }
    }

    // ---- records

    /** Records, in order within each partition; waits up to this long for the first. */
    List<ConsumerRecord> poll(Duration timeout, int wanted) {
        polls++;
        List<ConsumerRecord> records = new ArrayList<>();
        long deadlineNs = loop.clock().monotonicNs() + toNanos(timeout);
        control.beginPoll();
        try {
            while (records.size() < wanted && readSome(records, wanted, deadlineNs)) {
                // More may be at hand.
            }
        } catch (LograftException failure) {
            if (records.isEmpty()) {
                throw failure;
            }
            // What was read before it is returned first; the failure comes with the next poll.
            pendingFailure = failure;
        } finally {
            control.endPoll();
        }
        counters.read(records.size());
        return records;
    }

    /** False if there is nothing more to be had in time. */
    private boolean readSome(List<ConsumerRecord> records, int wanted, long deadlineNs) {
        if (records.isEmpty()) {
            control.onPoll();
            if (!control.mayRead()) {
                return waitAside(deadlineNs);
            }
        }
        beginUnsought();
        if (reader.current() == null) {
            return takeNext(records, deadlineNs);
        }
        readCurrent(records, wanted);
        return true;
    }

    /** Keeps what comes for later. */
    private boolean waitAside(long deadlineNs) {
        Fetched next = fromQueue(deadlineNs - loop.clock().monotonicNs());
        if (next != null) {
            setAside(next, null);
        }
        return next != null;
    }

    private void readCurrent(List<ConsumerRecord> records, int wanted) {
        Fetched fetched = reader.current();
        AssignedPartition into = wantedBy(fetched);
        if (into == null || into.isPaused()) {
            reader.end();
            return;
        }
        into.heard(fetched.highWatermark());
        into.beginPoll(polls);

        try {
            if (reader.read(into, records, wanted)) {
                reader.end();
            }
        } catch (LograftException corrupt) {
            reader.end();
            refetch(into);
            throw corrupt;
        }
    }

    /** Takes the next piece of news; false if there is none, or records are there already and nothing is at hand. */
    private boolean takeNext(List<ConsumerRecord> records, long deadlineNs) {
        if (pendingFailure != null && records.isEmpty()) {
            LograftException failure = pendingFailure;
            pendingFailure = null;
            throw failure;
        }
        Fetched next = next(records.isEmpty() ? deadlineNs - loop.clock().monotonicNs() : 0);
        if (next == null) {
            return false;
        }
        AssignedPartition into = wantedBy(next);
        if (into == null) {
            next.release().run();
        } else if (next.failure() != null) {
            throw next.failure();
        } else if (next.batches() != null) {
            reader.begin(next);
        } else {
            relocate(into, next.position());
        }
        return true;
    }

    /** A known position moves only if the log no longer has it. */
    private void relocate(AssignedPartition into, long offset) {
        long before = into.position();
        into.relocate(offset);
        if (before < 0 || before == offset) {
            return;
        }
        if (offset > before) {
            counters.missed(offset - before);
            LOG.warn(
                    "{} records of {} were deleted before this consumer read them; it resumes at offset {}, where the log starts.",
                    offset - before,
                    into.partition(),
                    offset);
        } else {
            LOG.warn(
                    "The position {} of {} is beyond the log, which may have been truncated; this consumer resumes at offset {}.",
                    before,
                    into.partition(),
                    offset);
        }
        interceptors.forEach(interceptor -> interceptor.onPositionLost(into.partition(), before, offset));
    }

    /** The partition that the news is for; null if it was moved or taken away since. */
    private AssignedPartition wantedBy(Fetched news) {
        AssignedPartition into = assigned.get(news.partition());
        return into != null && into.generation() == news.generation() ? into : null;
    }

    private Fetched next(long waitNs) {
        return aside.isEmpty() ? fromQueue(waitNs) : aside.remove(0);
    }

    private Fetched fromQueue(long waitNs) {
        try {
            Fetched next = waitNs > 0 ? queue.poll(waitNs) : queue.poll();
            if (next == null) {
                queue.takeWakeUp();
            }
            return next;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    private static long toNanos(Duration timeout) {
        return timeout.compareTo(FOREVER) > 0 ? FOREVER.toNanos() : timeout.toNanos();
    }
}
