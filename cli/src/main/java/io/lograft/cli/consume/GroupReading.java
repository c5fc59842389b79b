package io.lograft.cli.consume;

import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.cli.common.PartitionRanges;
import io.lograft.cli.group.GroupEnd;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.RebalanceListener;
import io.lograft.service.command.Terminal;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Moves records from a member of a group to an output. The consumer commits what earlier polls returned, so before each
 * poll either all of that is handed to whoever reads the output, or the consumer goes back to what is not. Used by one
 * thread, but for {@link #stop}.
 */
public final class GroupReading {
    private static final Duration IDLE = Duration.ofMillis(200);
    private static final long COMMIT_INTERVAL_MS = 1_000;
    private static final long LEAVE_S = 5;
    private static final int RECORDS_PER_SYNC = 10_000;

    private final Consumer consumer;
    private final Writing out;
    private final Clock clock;
    private final Reading.Limits limits;
    private final Terminal terminal;
    private final boolean commits;
    private final CountDownLatch left = new CountDownLatch(1);
    private long lastRecordMs;
    private boolean isSettled;

    private volatile boolean stopped;

    /** @param commits whether the group shall remember what was written; else the consumer must not commit by itself */
    public GroupReading(
            Consumer consumer, Writing out, Clock clock, Reading.Limits limits, Terminal terminal, boolean commits) {
        this.consumer = consumer;
        this.out = out;
        this.clock = clock;
        this.limits = limits;
        this.terminal = terminal;
        this.commits = commits;
    }

    /** A consumer's options for this. */
    static ConsumerConfig config(String group, boolean fromBeginning, boolean toFile) {
        ConsumerConfig config = ConsumerConfig.defaults()
                .with(ConsumerConfig.GROUP_ID, group)
                .with(ConsumerConfig.AUTO_COMMIT_INTERVAL_MS, COMMIT_INTERVAL_MS);
        config = toFile ? config.with(ConsumerConfig.MAX_POLL_RECORDS, RECORDS_PER_SYNC) : config;
        return fromBeginning ? config.with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest") : config;
    }

    /**
     * Reads until a limit is reached, nobody listens, or {@link #stop}; commits, and leaves the group.
     *
     * @param end where to stop; null to go on
     */
    public void read(Collection<String> topics, GroupEnd end) {
        lastRecordMs = clock.monotonicMs();
        try (consumer) {
            if (end != null && !end.lacksOffsets() && end.isReached()) {
                return;
            }
            consumer.subscribe(topics, new Changes(end));
            while (!isOver()) {
                List<ConsumerRecord> records = consumer.poll(IDLE);
                write(records, end);
                if (records.isEmpty() && end != null && isAt(end)) {
                    stopped = true;
                }
            }
            if (commits) {
                awaitAssignment(end);
                awaitPositions();
                consumer.commitSync();
            }
        } finally {
            left.countDown();
        }
    }

    /** Ends {@link #read} and waits until it has left the group, for a few seconds at most. From any other thread. */
    public void stop() {
        stopped = true;
        consumer.wakeup();
        try {
            left.await(LEAVE_S, TimeUnit.SECONDS);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    /** A first run that times out before it has joined must still commit its start position. */
    private void awaitAssignment(GroupEnd end) {
        long deadlineMs = clock.monotonicMs() + TimeUnit.SECONDS.toMillis(LEAVE_S);
        while (!stopped && consumer.groupEpoch() < 0 && clock.monotonicMs() < deadlineMs) {
            write(consumer.poll(IDLE), end);
        }
    }

    /** Fails rather than end without a start position, which would make the next run skip records. */
    private void awaitPositions() {
        if (stopped) {
            return;
        }
        if (consumer.groupEpoch() < 0) {
            throw new LograftException(
                    ErrorCode.TIMED_OUT,
                    "the consumer could not join its group in time, and committed nothing; run it again");
        }
        consumer.assignment().forEach(consumer::position);
    }

    private void write(List<ConsumerRecord> records, GroupEnd end) {
        Map<TopicPartition, ConsumerRecord> unwritten = new LinkedHashMap<>();
        RuntimeException failure = null;
        for (ConsumerRecord record : records) {
            if (end != null && end.isBehind(record)) {
                consumer.pause(List.of(record.partition()));
                unwritten.putIfAbsent(record.partition(), record);
            } else if (isFull() || failure != null) {
                unwritten.putIfAbsent(record.partition(), record);
            } else {
                try {
                    out.write(record);
                } catch (RuntimeException unwritable) {
                    failure = unwritable;
                    unwritten.putIfAbsent(record.partition(), record);
                }
            }
        }
        out.sync();
        if (out.isClosed()) {
            // Nobody knows how much of this arrived.
            unwritten.clear();
            records.forEach(record -> unwritten.putIfAbsent(record.partition(), record));
        }
        unwritten.forEach((partition, first) ->
                consumer.seek(partition, new OffsetAndMetadata(first.offset(), first.leaderEpoch(), "")));
        if (failure != null) {
            if (commits) {
                consumer.commitSync();
            }
            throw failure;
        }
        if (!records.isEmpty()) {
            isSettled = false;
            lastRecordMs = clock.monotonicMs();
        }
        out.report(-1);
    }

    /** Whether the group has come to the end; what this member did for it is committed before the question. */
    private boolean isAt(GroupEnd end) {
        if (consumer.groupEpoch() < 0) {
            return false;
        }
        if (!isSettled) {
            isSettled = true;
            consumer.commitSync();
        }
        return end.isReached();
    }

    private boolean isOver() {
        return isFull()
                || out.isClosed()
                || (limits.timeoutMs() != null && clock.monotonicMs() - lastRecordMs >= limits.timeoutMs());
    }

    private boolean isFull() {
        return stopped || (limits.maxMessages() != null && out.written() >= limits.maxMessages());
    }

    /** Tells people who watch what they see here of the topics. */
    private final class Changes implements RebalanceListener {
        private final GroupEnd end;

        private Changes(GroupEnd end) {
            this.end = end;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            isSettled = false;
            if (end != null) {
                end.onAssigned(partitions);
            }
            tell("reads now: " + list(partitions));
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            if (!isOver()) {
                tell("other members of the group take over: " + list(partitions));
            }
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            terminal.say("the group removed this consumer, which is rejoining; records printed since its last commit"
                    + " will be delivered again, to it or to another member: " + list(partitions));
        }

        private void tell(String change) {
            if (terminal.isWatched()) {
                terminal.say(change);
            }
        }

        private static String list(Collection<TopicPartition> partitions) {
            return PartitionRanges.of(partitions.stream().sorted().toList());
        }
    }
}
