package io.lograft.sql.engine;

import io.lograft.sql.connector.Progress;
import io.lograft.sql.format.JsonWriter;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.JobID;
import org.apache.flink.table.api.internal.TableResultInternal;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.types.RowKind;
import org.apache.flink.util.CloseableIterator;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A running job's rows. Flink's iterator blocks, so a thread of its own reads it, and the request's thread stays free to notice that the
 * client has gone. A slow client slows the job down.
 */
final class TransientJob implements AutoCloseable {
    private static final Logger LOG = LogManager.getLogger(TransientJob.class);
    private static final int BUFFER_ROWS = 1_024;
    private static final int BUFFER_BYTES = 1 << 20;
    private static final long IDLE_MS = 250;
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(2);
    private static final Change END = new Change(RowKind.INSERT, new byte[0]);

    private final FlinkCluster cluster;
    private final TransientQueries.Query query;
    private final Results out;
    private final Sql sql;
    private final JobID job;
    private final RowType type;
    private final BlockingQueue<Change> changes = new ArrayBlockingQueue<>(BUFFER_ROWS);
    private final Semaphore freeBytes = new Semaphore(BUFFER_BYTES);
    private final Thread reader;
    private volatile @Nullable Throwable failure;
    private boolean ended;
    private long reportedNs = System.nanoTime();
    private long reportedSkipped;
    private long reportedLate;
    private boolean noted;
    private long reportedGaps;

    static final class Change {
        final RowKind kind;
        final byte[] json;

        Change(RowKind kind, byte[] json) {
            this.kind = kind;
            this.json = json;
        }

        private int cost() {
            return Math.min(json.length, BUFFER_BYTES);
        }
    }

    TransientJob(FlinkCluster cluster, TransientQueries.Query query, Sql sql, TableResultInternal result, Results out) {
        this.cluster = cluster;
        this.query = query;
        this.sql = sql;
        this.out = out;
        job = result.getJobClient().orElseThrow().getJobID();
        type = (RowType) result.getResolvedSchema().toSourceRowDataType().getLogicalType();
        reader = new Thread(() -> read(result), "results-" + query.id());
        reader.setDaemon(true);
        reader.start();
    }

    RowType type() {
        return type;
    }

    private void read(TableResultInternal result) {
        try {
            try {
                JsonWriter writer = new JsonWriter(type);
                LocalResults.Receiver receiver = row -> {
                    Change change = new Change(row.getRowKind(), writer.write(row));
                    freeBytes.acquire(change.cost());
                    changes.put(change);
                };
                if (LocalResults.receive(job, receiver)) {
                    result.getJobClient().orElseThrow().getJobExecutionResult().get();
                } else {
                    CloseableIterator<RowData> rows = result.collectInternal();
                    while (rows.hasNext()) {
                        receiver.accept(rows.next());
                    }
                }
            } catch (RuntimeException | ExecutionException failed) {
                failure = failed;
            }
            changes.put(END);
        } catch (InterruptedException closed) {
            LOG.debug("{} was closed", query.id());
        }
    }

    boolean hasEnded() {
        return ended;
    }

    /** Null at the end, and whenever no row has arrived for a moment. */
    @Nullable
    Change poll() throws IOException {
        query.requireRunning();
        if (System.nanoTime() - reportedNs > REPORT_INTERVAL.toNanos()) {
            report();
            out.flush();
        }
        Change change = changes.poll();
        if (change == null) {
            out.flush();
            change = await();
        }
        if (END.equals(change)) {
            Throwable cause = failure;
            if (cause != null) {
                throw FlinkErrors.translate(sql, cause);
            }
            ended = true;
            return null;
        }
        freeBytes.release(change == null ? 0 : change.cost());
        return change;
    }

    private @Nullable Change await() throws InterruptedIOException {
        try {
            return changes.poll(IDLE_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the server is stopping");
        }
    }

    /** Ends the job, whose counters are then complete, and reports them. */
    void finish() throws IOException {
        out.flush();
        stop();
        report();
    }

    private void report() throws IOException {
        Progress progress;
        try {
            progress = cluster.progress(job);
        } catch (SqlError unavailable) {
            LOG.warn("no counters of {}: {}", query.id(), unavailable.getMessage());
            return;
        } finally {
            reportedNs = System.nanoTime();
        }
        String note = progress.note();
        if (note != null && !noted) {
            noted = true;
            out.warning(note);
        }
        if (progress.gaps() > reportedGaps) {
            reportedGaps = progress.gaps();
            out.warning(progress.lastGap());
        }
        if (progress.late() > reportedLate) {
            reportedLate = progress.late();
            out.warning("records that arrived after the grace period, and may be missing from the result: "
                    + reportedLate + "; give a longer GRACE PERIOD or sql.grace.period");
        }
        long added = progress.skipped() - reportedSkipped;
        if (added <= 0) {
            return;
        }
        reportedSkipped = progress.skipped();
        query.countSkipped(added);
        List<String> reasons = progress.reasons();
        for (String reason : reasons.subList((int) Math.max(0, reasons.size() - added), reasons.size())) {
            out.warning("skipped " + reason);
        }
        out.warning("skipped " + reportedSkipped + (reportedSkipped == 1 ? " record" : " records") + " in total");
    }

    private void stop() {
        if (!ended) {
            ended = true;
            cluster.cancel(job);
        }
    }

    @Override
    public void close() {
        try {
            stop();
        } finally {
            LocalResults.forget(job);
            reader.interrupt();
        }
    }
}
