package io.lograft.client;

import io.lograft.base.EventLoop;
import io.lograft.base.Timer;
import io.lograft.client.core.Failures;
import io.lograft.client.core.queue.QueueReceiver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;

/**
 * Takes records from a queue. It renews the locks of the records that it holds, and reconnects after failures. Thread-safe.
 *
 * <pre>{@code
 * try (QueueWorker worker = client.worker(WorkerConfig.of("mailer", "orders"))) {
 *     worker.run(delivery -> send(delivery.record()));
 * }
 * }</pre>
 */
@NullMarked
public final class QueueWorker implements AutoCloseable {
    private static final Logger LOG = LogManager.getLogger(QueueWorker.class);
    private static final Duration IDLE = Duration.ofSeconds(1);
    private static final long CLOSE_SECONDS = 10;

    private final WorkerConfig config;
    private final QueueReceiver receiver;
    private final EventLoop loop;
    private final Runnable onClosed;
    /** Each run of a handler holds the read lock. */
    private final ReentrantReadWriteLock handling = new ReentrantReadWriteLock();

    private volatile boolean closed;
    private volatile boolean closesAfterHandler;

    /** The work on one record. */
    @FunctionalInterface
    public interface Handler {
        /** Unless it has decided itself, the record is accepted when it returns, and released when it throws, with the exception as the reason. */
        void handle(QueueDelivery delivery) throws Exception;
    }

    QueueWorker(WorkerConfig config, QueueReceiver receiver, EventLoop loop, Runnable onClosed) {
        this.config = config;
        this.receiver = receiver;
        this.loop = loop;
        this.onClosed = onClosed;
    }

    /**
     * The next record; empty after the timeout, an interrupt or {@link #close}. There is none while the worker holds {@link
     * WorkerConfig#recordsMax} undecided ones.
     *
     * @throws LograftException if the worker cannot continue, such as {@link ErrorCode#UNKNOWN_TOPIC} or {@link ErrorCode#NOT_ALLOWED}
     */
    public Optional<QueueDelivery> poll(Duration timeout) {
        if (loop.inLoop() && !timeout.isZero()) {
            throw new IllegalStateException(
                    "poll would block the client's thread; call it from another one, or without a timeout");
        }
        return Optional.ofNullable(closed ? null : receiver.take(timeout))
                .map(held -> new QueueDelivery(receiver, held, config.topic()));
    }

    /** Handles records on this thread until it is interrupted or the worker is closed. Fails as {@link #poll} does. */
    public void run(Handler handler) {
        while (!closed && !receiver.isEnded() && !Thread.currentThread().isInterrupted()) {
            poll(IDLE).ifPresent(delivery -> {
                handling.readLock().lock();
                try {
                    handle(handler, delivery);
                } finally {
                    handling.readLock().unlock();
                }
            });
        }
        if (closesAfterHandler) {
            close();
        }
    }

    private void handle(Handler handler, QueueDelivery delivery) {
        String name = "offset " + delivery.record().offset() + " of "
                + delivery.record().partition();
        Supplier<CompletableFuture<Void>> decision = delivery::release;
        try {
            if (closed) {
                decision = delivery::giveBack;
            } else {
                handler.handle(delivery);
                decision = delivery::accept;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (Exception failure) {
            decision = () -> delivery.releaseAfter(failure);
            LOG.warn(
                    "The handler of queue {} failed on {}, in delivery {}.",
                    config.queue(),
                    name,
                    delivery.deliveryCount(),
                    failure);
        } finally {
            if (!delivery.isDecided()) {
                var unused = decision.get().exceptionally(lost -> {
                    LOG.warn(
                            "Queue {} may deliver {} again: {}",
                            config.queue(),
                            name,
                            Failures.of(lost).getMessage());
                    return null;
                });
            }
        }
    }

    /**
     * Waits up to 10 s for running handlers, and as long again for the results of decisions. Records that were not polled are given
     * back, and other undecided ones are delivered again. Called by a handler, it takes effect when that returns.
     */
    @Override
    public void close() {
        closed = true;
        if (handling.getReadHoldCount() > 0) {
            closesAfterHandler = true;
            return;
        }
        if (loop.inLoop()) {
            Timer late = loop.schedule(TimeUnit.SECONDS.toMillis(CLOSE_SECONDS), receiver::abort);
            var unused = receiver.finish().thenRun(() -> {
                late.cancel();
                onClosed.run();
            });
            return;
        }
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (handling.writeLock().tryLock(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                handling.writeLock().unlock();
            }
            receiver.finish().get(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException late) {
            LOG.warn(
                    "A worker of queue {} closes without all results; records may be delivered again.", config.queue());
        } finally {
            if (!receiver.isEnded()) {
                loop.run(receiver::abort);
            }
            onClosed.run();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
