package io.lograft.cli.consume;

import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.cli.common.Connection;
import io.lograft.client.LograftClient;
import io.lograft.client.QueueDelivery;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes a queue's records to an output, and accepts each one that the output has taken. Used by one thread, except for {@link #stop}. */
@NullMarked
final class QueueReading {
    private static final Duration IDLE = Duration.ofMillis(200);
    private static final int RECORDS_MAX = 500;
    private static final long STOP_SECONDS = 5;

    private final LograftClient client;
    private final WorkerConfig config;
    private final Writing out;
    private final Clock clock;
    private final Reading.Limits limits;
    private final CountDownLatch left = new CountDownLatch(1);
    private final AtomicLong unconfirmed = new AtomicLong();
    private volatile boolean stopped;
    private volatile @Nullable QueueWorker working;
    private volatile @Nullable QueueDelivery writing;

    QueueReading(LograftClient client, String queue, String topic, Writing out, Clock clock, Reading.Limits limits) {
        long wanted = Objects.requireNonNullElse(limits.maxMessages(), Long.MAX_VALUE);
        this.client = client;
        this.config = WorkerConfig.of(queue, topic).withRecordsMax((int) Math.max(1, Math.min(RECORDS_MAX, wanted)));
        this.out = out;
        this.clock = clock;
        this.limits = limits;
    }

    /** Returns how many of the printed records may be delivered again. */
    long read(boolean exitAtEnd) {
        try (QueueWorker worker = client.worker(config)) {
            working = worker;
            long lastRecordMs = clock.monotonicMs();
            while (!isOver()
                    && (limits.timeoutMs() == null || clock.monotonicMs() - lastRecordMs < limits.timeoutMs())) {
                Optional<QueueDelivery> next = worker.poll(IDLE);
                if (next.isPresent()) {
                    write(next.get());
                    lastRecordMs = clock.monotonicMs();
                } else if (exitAtEnd && isEmpty()) {
                    break;
                }
            }
        } finally {
            left.countDown();
        }
        return unconfirmed.get();
    }

    /** One record at a time: while a slow reader holds up the output, the locks of records that are printed but not accepted would expire. */
    private void write(QueueDelivery delivery) {
        writing = delivery;
        try {
            out.write(delivery.record());
        } catch (RuntimeException unwritable) {
            var unused = delivery.giveBack();
            throw unwritable;
        }
        out.flush();
        if (out.isClosed()) {
            var unused = delivery.giveBack();
        } else {
            unconfirmed.incrementAndGet();
            var unused = delivery.accept().thenRun(unconfirmed::decrementAndGet);
        }
        out.report(-1);
    }

    private boolean isEmpty() {
        int partitions =
                client.admin().describeTopic(config.topic()).join().partitions().size();
        try {
            return client.admin().queues().describe(config.queue()).join().partitions().stream()
                            .filter(each -> each.getTopic().equals(config.topic())
                                    && each.getWaiting() == 0
                                    && each.getInFlight() == 0
                                    && each.getDelayed() == 0)
                            .count()
                    == partitions;
        } catch (CompletionException failure) {
            if (Connection.isRefusal(failure, ErrorCode.UNKNOWN_GROUP)) {
                return false;
            }
            throw failure;
        }
    }

    private boolean isOver() {
        return stopped || out.isClosed() || (limits.maxMessages() != null && out.written() >= limits.maxMessages());
    }

    /** Ends {@link #read}, and waits a few seconds for its acknowledgements. Records that a blocked output holds up lose no attempt. */
    void stop() {
        stopped = true;
        try {
            if (!left.await(STOP_SECONDS, TimeUnit.SECONDS)) {
                giveBackUnwritten();
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }

    private void giveBackUnwritten() {
        QueueDelivery blocked = writing;
        if (blocked != null) {
            // This changes nothing if it is decided already.
            var unused = blocked.giveBack();
        }
        QueueWorker worker = working;
        if (worker != null) {
            worker.close();
        }
    }
}
