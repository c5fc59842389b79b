package io.lograft.sql.connector;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.connector.source.ReaderOutput;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Marks a subtask's partitions idle once they have been quiet for the timeout, and a probe has found no record or open transaction after their
 * position. The probe has its own thread and consumer: offsets alone cannot tell records from transaction markers.
 */
final class IdlePartitions {
    private static final long INTERVAL_MS = 500;
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration PROBE_LIMIT = Duration.ofSeconds(5);

    private final ReadPositions positions;
    private final Clients clients;
    private final Duration timeout;
    private final int parallelism;
    private final Map<TopicPartition, Quiet> quiet = new HashMap<>();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "idle-probe"));
    private final long startedNs = System.nanoTime();
    private CompletableFuture<Probe> probe = CompletableFuture.completedFuture(new Probe(Map.of(), false));
    private boolean spare;
    private long idleAtChanges = -1;

    // Only on the probe's thread, until that has ended.
    private @Nullable KafkaConsumer<byte[], byte[]> consumer;
    private @Nullable Admin admin;

    private record Quiet(long offset, long sinceNs, boolean atEnd) {}

    /** @param spare whether the topic has too few partitions for this subtask to get one */
    private record Probe(Map<TopicPartition, Long> atEnd, boolean spare) {}

    IdlePartitions(ReadPositions positions, Clients clients, Duration timeout, int parallelism) {
        this.positions = positions;
        this.clients = clients;
        this.timeout = timeout;
        this.parallelism = parallelism;
    }

    void add(KafkaPartitionSplit split) {
        positions.set(split.getPartition(), split.getStartingOffset());
        quiet.put(split.getTopicPartition(), new Quiet(split.getStartingOffset(), System.nanoTime(), false));
    }

    /** Completes when {@link #mark} has work. */
    CompletableFuture<?> due() {
        return probe;
    }

    void mark(ReaderOutput<?> output) {
        // A split's own activity does not reach the following operators before its next watermark.
        if (idleAtChanges >= 0 && positions.changes() != idleAtChanges) {
            idleAtChanges = -1;
            output.markActive();
        }
        if (!probe.isDone()) {
            return;
        }
        Probe found = probe.join();
        long nowNs = System.nanoTime();
        Map<TopicPartition, Long> suspects = new HashMap<>();
        quiet.replaceAll((partition, last) -> {
            long offset = positions.get(partition.partition());
            if (offset != last.offset) {
                return new Quiet(offset, nowNs, false);
            }
            if (last.atEnd || Long.valueOf(offset).equals(found.atEnd.get(partition))) {
                output.createOutputForSplit(KafkaPartitionSplit.toSplitId(partition))
                        .markIdle();
                return new Quiet(offset, last.sinceNs, true);
            }
            if (nowNs - last.sinceNs > timeout.toNanos()) {
                suspects.put(partition, offset);
            }
            return last;
        });
        spare |= found.spare;
        if (quiet.isEmpty() ? spare : quiet.values().stream().allMatch(Quiet::atEnd)) {
            idleAtChanges = positions.changes();
            output.markIdle();
        }
        boolean unassigned = quiet.isEmpty() && !spare && nowNs - startedNs > timeout.toNanos();
        probe = CompletableFuture.supplyAsync(() -> probe(suspects, unassigned), this::later);
    }

    private void later(Runnable task) {
        var unused = thread.schedule(task, INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    private Probe probe(Map<TopicPartition, Long> suspects, boolean unassigned) {
        try {
            Map<TopicPartition, Long> atEnd = new HashMap<>(suspects);
            atEnd.entrySet().removeIf(suspect -> !isAtEnd(suspect.getKey(), suspect.getValue()));
            return new Probe(
                    atEnd,
                    unassigned
                            && consumer()
                                            .partitionsFor(positions.topic, PROBE_LIMIT)
                                            .size()
                                    < parallelism);
        } catch (KafkaException unknown) {
            return new Probe(Map.of(), false);
        }
    }

    private boolean isAtEnd(TopicPartition partition, long offset) {
        KafkaConsumer<byte[], byte[]> reader = consumer();
        reader.assign(List.of(partition));
        long end = reader.endOffsets(List.of(partition), PROBE_LIMIT).getOrDefault(partition, 0L);
        if (end < highWatermark(partition)) {
            return false;
        }
        if (offset < 0) {
            reader.seekToBeginning(List.of(partition));
        } else {
            reader.seek(partition, offset);
        }
        long startNs = System.nanoTime();
        while (reader.position(partition, PROBE_LIMIT) < end) {
            if (!reader.poll(POLL).isEmpty() || System.nanoTime() - startNs > PROBE_LIMIT.toNanos()) {
                return false;
            }
        }
        return true;
    }

    /** Above the consumer's end while a transaction is open. */
    private long highWatermark(TopicPartition partition) {
        if (admin == null) {
            admin = clients.admin();
        }
        ListOffsetsOptions options = new ListOffsetsOptions().timeoutMs((int) PROBE_LIMIT.toMillis());
        return Clients.await(admin.listOffsets(Map.of(partition, OffsetSpec.latest()), options)
                        .partitionResult(partition))
                .offset();
    }

    private KafkaConsumer<byte[], byte[]> consumer() {
        if (consumer == null) {
            consumer = clients.consumer(false);
        }
        return consumer;
    }

    /** Waits for the probe, because the job's class loader is closed afterwards. */
    void close() {
        thread.shutdownNow();
        Clients.uninterruptibly(() -> {
            var unused = thread.awaitTermination(PROBE_LIMIT.toSeconds(), TimeUnit.SECONDS);
        });
        if (consumer != null && thread.isTerminated()) {
            Utils.closeQuietly(
                    () -> Objects.requireNonNull(consumer).close(CloseOptions.timeout(Duration.ZERO)), "probe");
        }
        if (admin != null) {
            admin.close(PROBE_LIMIT);
        }
    }
}
