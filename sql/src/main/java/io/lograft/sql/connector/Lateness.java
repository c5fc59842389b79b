package io.lograft.sql.connector;

import io.lograft.sql.format.RecordTime;
import io.lograft.sql.operator.Operators;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.streaming.api.operators.SimpleOperatorFactory;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.runtime.operators.window.Window;
import org.apache.flink.table.runtime.operators.window.groupwindow.assigners.GroupWindowAssigner;
import org.apache.flink.table.runtime.operators.window.groupwindow.assigners.MergingWindowAssigner;
import org.apache.flink.table.runtime.operators.window.groupwindow.operator.WindowOperator;
import org.jspecify.annotations.Nullable;

/**
 * When a source's record is late. The job's watermark follows the slowest partition and the clock, so in a backlog it would admit records
 * that it refuses when they arrive one by one. The source therefore drops a record whose windows its own partition has closed.
 * Where that depends on more than the record, the row takes its partition's watermark to the window or join.
 */
public final class Lateness implements Serializable {
    private static final long serialVersionUID = 1L;

    /** Before every time, with room to subtract a grace period. */
    private static final long NO_PROGRESS = Long.MIN_VALUE / 2;

    private final long graceMs;
    private final boolean declared;

    /** The field of {@link Pseudocolumn#LOGRAFT_WATERMARK}, or -1. */
    private final int watermarkField;
    /** Null unless all of the source's rows go to one window operator. */
    private @Nullable GroupWindowAssigner<?> windows;

    /** @param grace empty if none of the query's operators drops late records */
    Lateness(Optional<Duration> grace, int watermarkField) {
        this.watermarkField = watermarkField;
        graceMs = grace.orElse(Duration.ZERO).toMillis();
        declared = grace.isPresent();
    }

    /** Gives each source its windows, which only the graph knows for stored plans and views. Call it before serializing the operators. */
    public static void findWindows(StreamGraph graph) {
        for (StreamNode source : graph.getStreamNodes()) {
            if (operator(source) instanceof AfterSource after && after.lateness().declared) {
                StreamNode node = source;
                while (node.getOutEdges().size() == 1 && node.getStatePartitioners().length == 0) {
                    node = graph.getTargetVertex(node.getOutEdges().get(0));
                }
                if (operator(node) instanceof WindowOperator<?, ?> window
                        && Operators.windows(window).isEventTime()) {
                    after.lateness().windows = Operators.windows(window);
                }
            }
        }
    }

    private static @Nullable Object operator(StreamNode node) {
        return node.getOperatorFactory() instanceof SimpleOperatorFactory<?> simple ? simple.getOperator() : null;
    }

    boolean hasWindows() {
        return windows != null;
    }

    /**
     * How far a record with this time moves its partition's time: never past the clock, because that would make all correct records
     * late. One that is far ahead does not move it at all, since the others may be a backlog.
     */
    static long progressOf(long timeMs, long nowMs) {
        return RecordTime.isFarAhead(timeMs, nowMs) ? NO_PROGRESS : Math.min(timeMs, nowMs);
    }

    /** The time up to which windows are closed, once a record with this time has been read. */
    long watermark(long newestMs) {
        return newestMs - graceMs - 1;
    }

    /** Whether no window takes the row. That cannot be known of sessions, because the row may join one that is still open. */
    boolean missesAll(RowData row, long timeMs, long watermark) {
        return !(windows instanceof MergingWindowAssigner) && ends(row, timeMs).allMatch(end -> end <= watermark);
    }

    /** Passes the partition's watermark on to the windows and joins that ask for it. */
    void setWatermark(GenericRowData row, long watermark) {
        if (watermarkField >= 0) {
            row.setField(watermarkField, watermark);
        }
    }

    /** Whether a window or a join may ignore the row. */
    boolean missesAny(RowData row, long timeMs, long jobWatermark) {
        long watermark = watermarkField < 0 ? jobWatermark : Math.max(jobWatermark, row.getLong(watermarkField));
        return declared && timeMs <= watermark && ends(row, timeMs).anyMatch(end -> end <= watermark);
    }

    private LongStream ends(RowData row, long timeMs) {
        try {
            return windows == null
                    ? LongStream.of(timeMs)
                    : windows.assignWindows(row, timeMs).stream().mapToLong(Window::maxTimestamp);
        } catch (IOException onlyCountWindows) {
            throw new UncheckedIOException(onlyCountWindows);
        }
    }
}
