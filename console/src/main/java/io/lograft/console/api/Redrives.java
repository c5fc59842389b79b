package io.lograft.console.api;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.client.Admin;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerInterceptor;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.client.QueueDescription;
import io.lograft.diagnostics.redrive.Redrive;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/** Runs one {@link Redrive} at a time on a thread of its own, for a bounded time. Called on the API's loop. */
@NullMarked
final class Redrives {
    private static final int RECORDS_MAX = 10_000;
    private static final long TIME_MAX_MS = 30_000;
    private static final int WARNINGS_MAX = 20;

    /** A redrive shares the broker's heap. */
    private static final ConsumerConfig READING = ConsumerConfig.defaults()
            .with(ConsumerConfig.FETCH_MAX_BYTES, 1 << 20)
            .with(ConsumerConfig.MAX_POLL_RECORDS, 4)
            .with(ConsumerConfig.MAX_DECOMPRESSED_BATCH_BYTES, 8 << 20);

    /** {@code more} says that it stopped at its limit of records or time. */
    record Result(String topic, long returned, long skipped, boolean more, List<String> warnings) {}

    private final Executor thread;
    private final EventLoop loop;
    private boolean running;

    Redrives(Executor thread, EventLoop loop) {
        this.thread = thread;
        this.loop = loop;
    }

    CompletableFuture<Result> run(LograftClient client, Query query) {
        query.only("name", "max", "dry-run", "skip-missing", "allow-compacted", "allow-unverified");
        if (running) {
            throw new LograftException(
                    ErrorCode.THROTTLED, "this node is already redriving dead letters; retry when that has ended");
        }
        running = true;
        return CompletableFuture.completedFuture(query)
                .thenApplyAsync(asked -> redrive(client, asked), thread)
                .whenCompleteAsync((done, failure) -> running = false, loop);
    }

    private Result redrive(LograftClient client, Query query) {
        String name = query.required("name");
        long max = query.number("max", 0, RECORDS_MAX, RECORDS_MAX);
        Admin admin = client.admin();
        QueueDescription queue = admin.queues().describe(name).join();
        String topic = Redrive.deadLetterTopic(admin, name)
                .orElseThrow(() -> Query.invalid("queue " + Values.shown(name)
                        + " has no dead-letter topic; set one with `lograft queue config --dead-letter-topic`"));
        if (!query.flag("allow-compacted")) {
            Redrive.compactionRisk(admin, queue).ifPresent(risk -> {
                throw Query.invalid(risk);
            });
        }
        Warnings warnings = new Warnings(new CopyOnWriteArrayList<>());
        long deadlineMs = loop.clock().monotonicMs() + TIME_MAX_MS;
        try (Redrive redrive = new Redrive(
                client,
                READING,
                queue,
                query.flag("dry-run"),
                query.flag("allow-unverified"),
                warnings::add,
                warnings)) {
            redrive.run(
                    topic, max, query.flag("skip-missing"), () -> loop.clock().monotonicMs() < deadlineMs);
            boolean more = redrive.returned() == max || loop.clock().monotonicMs() >= deadlineMs;
            return new Result(topic, redrive.returned(), redrive.skipped(), more, warnings.first());
        }
    }

    private record Warnings(List<String> first) implements ConsumerInterceptor {
        void add(String warning) {
            if (first.size() < WARNINGS_MAX) {
                first.add(warning);
            }
        }

        @Override
        public List<ConsumerRecord> onPoll(List<ConsumerRecord> records) {
            return records;
        }

        @Override
        public void onPositionLost(TopicPartition partition, long position, long resumesAt) {
            add(partition + " no longer has offset " + position + "; resuming at offset " + resumesAt);
        }
    }
}
