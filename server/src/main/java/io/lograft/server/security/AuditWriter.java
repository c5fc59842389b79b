package io.lograft.server.security;

import com.google.gson.JsonObject;
import io.lograft.base.Clock;
import io.lograft.base.Peer;
import io.lograft.broker.memory.InFlightBudget;
import java.time.Instant;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Writes audit events as JSON lines on a thread of its own. Events that do not fit into its queue are counted, and the count is
 * written. Changes have room of their own, so that a flood of failed logins cannot hide one. Thread-safe.
 */
final class AuditWriter {
    /** Written at any level, so that AlterLogLevels cannot silence it. */
    private static final Logger AUDIT = LogManager.getLogger("lograft.audit");

    private static final int EVENT_BYTES = 1 << 10;
    private static final int EVENTS_MAX = 4_096;
    private static final long CHANGE_BYTES_MAX = 16 << 20;

    private final int nodeId;
    private final Clock clock;
    private final InFlightBudget changes = new InFlightBudget(CHANGE_BYTES_MAX);
    private final InFlightBudget others = new InFlightBudget((long) EVENTS_MAX * EVENT_BYTES);
    private final BoundedWorkers thread =
            new BoundedWorkers("audit", 1, EVENTS_MAX + (int) (CHANGE_BYTES_MAX / EVENT_BYTES));
    private final LongAdder dropped = new LongAdder();

    /** Owned by the thread. */
    private long reportedDropped;

    AuditWriter(int nodeId, Clock clock) {
        this.nodeId = nodeId;
        this.clock = clock;
    }

    /** {@code details} runs on the writer's thread. */
    void write(String event, Peer peer, Consumer<JsonObject> details) {
        write(others, EVENT_BYTES, event, peer, details);
    }

    void writeChange(Peer peer, int requestBytes, Consumer<JsonObject> details) {
        write(changes, EVENT_BYTES + requestBytes, "change", peer, details);
    }

    private void write(InFlightBudget budget, int bytes, String event, Peer peer, Consumer<JsonObject> details) {
        long timeMs = clock.wallMs();
        if (!budget.tryTake(bytes)) {
            dropped.increment();
            return;
        }
        try {
            thread.execute(() -> {
                budget.release(bytes);
                JsonObject line = line(timeMs, event);
                line.addProperty("user", peer.principal());
                if (!peer.subject().isEmpty()) {
                    line.addProperty("subject", peer.subject());
                }
                line.addProperty("host", peer.host());
                details.accept(line);
                AUDIT.always().log("{}", line);
                reportDropped();
            });
        } catch (RejectedExecutionException stopping) {
            dropped.increment();
        }
    }

    private void reportDropped() {
        long total = dropped();
        if (total > reportedDropped) {
            JsonObject line = line(clock.wallMs(), "dropped");
            line.addProperty("count", total - reportedDropped);
            reportedDropped = total;
            AUDIT.always().log("{}", line);
        }
    }

    private JsonObject line(long timeMs, String event) {
        JsonObject line = new JsonObject();
        line.addProperty("time", Instant.ofEpochMilli(timeMs).toString());
        line.addProperty("node", nodeId);
        line.addProperty("event", event);
        return line;
    }

    long dropped() {
        return dropped.sum();
    }

    /** Waits briefly for the queued events. */
    void close() {
        thread.shutdown();
        try {
            var unused = thread.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
