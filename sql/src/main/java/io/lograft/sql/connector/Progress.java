package io.lograft.sql.connector;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.accumulators.Accumulator;
import org.apache.flink.api.common.accumulators.SimpleAccumulator;
import org.apache.flink.api.common.functions.RuntimeContext;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/**
 * What a job has read, written and skipped. As an accumulator it reaches the server from any Flink cluster, also after the job has
 * ended. One thread writes it; Flink's heartbeat copies it concurrently.
 */
public final class Progress implements SimpleAccumulator<Progress>, Serializable {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LogManager.getLogger(Progress.class);
    private static final String NAME = "lograft";
    private static final int REASONS_MAX = 10;
    private static final int LOGGED_MAX = 1_000;

    /** Starts a remark on a record that was not skipped. */
    static final String NOTE = "note: ";

    private volatile @Nullable String note;
    private long read;
    private long written;
    private long skipped;
    private long late;
    private long gaps;
    private volatile String lastGap = "";
    private volatile String[] reasons = new String[0];

    /** The task's instance, which its chained operators share. */
    static Progress of(RuntimeContext task) {
        if (task.getAccumulator(NAME) == null) {
            task.addAccumulator(NAME, new Progress());
        }
        return task.<Progress, Progress>getAccumulator(NAME).getLocalValue();
    }

    /** The job's total. */
    public static Progress of(Map<String, Object> accumulators) {
        return accumulators.get(NAME) instanceof Progress progress ? progress : new Progress();
    }

    void countRead() {
        read++;
    }

    void countLate() {
        late++;
    }

    void countGaps(long count, String last) {
        lastGap = count == 0 ? lastGap : last;
        gaps += count;
    }

    void countWritten() {
        written++;
    }

    /** Takes a source's text: a note, or else the reason for skipping a record. */
    void report(String text) {
        if (text.startsWith(NOTE)) {
            note = text.substring(NOTE.length());
        } else {
            countSkipped(text);
        }
    }

    void countSkipped(String reason) {
        skipped++;
        remember(List.of(reason));
        if (skipped <= LOGGED_MAX || Long.bitCount(skipped) == 1) {
            LOG.warn("skipped record {} of this task: {}", skipped, reason);
        }
    }

    private void remember(List<String> more) {
        List<String> all = new ArrayList<>(reasons());
        all.addAll(more);
        reasons = all.subList(Math.max(0, all.size() - REASONS_MAX), all.size()).toArray(String[]::new);
    }

    /** The last remark on a record that was read. */
    public @Nullable String note() {
        return note;
    }

    public long read() {
        return read;
    }

    public long written() {
        return written;
    }

    public long skipped() {
        return skipped;
    }

    /** Records that arrived behind the watermark, which a closed window or join ignores. */
    public long late() {
        return late;
    }

    /** How often records were deleted before the query read them. A persistent query keeps this across restarts. */
    public long gaps() {
        return gaps;
    }

    /** Empty if there is none. */
    public String lastGap() {
        return lastGap;
    }

    /** The offsets and causes of the last skipped records. */
    public List<String> reasons() {
        return List.of(reasons);
    }

    @Override
    public void add(Progress other) {
        countGaps(other.gaps, other.lastGap);
        read += other.read;
        written += other.written;
        skipped += other.skipped;
        late += other.late;
        remember(other.reasons());
        note = other.note == null ? note : other.note;
    }

    @Override
    public Progress getLocalValue() {
        return this;
    }

    @Override
    public void resetLocal() {
        gaps = 0;
        lastGap = "";
        read = 0;
        written = 0;
        skipped = 0;
        late = 0;
        reasons = new String[0];
        note = null;
    }

    @Override
    public void merge(Accumulator<Progress, Progress> other) {
        add(other.getLocalValue());
    }

    @Override
    public Progress clone() {
        Progress copy = new Progress();
        copy.add(this);
        return copy;
    }
}
