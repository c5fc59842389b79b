package io.lograft.sql.operator;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.api.common.state.MapState;
import org.apache.flink.api.common.state.MapStateDescriptor;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.runtime.operators.window.MergeCallback;
import org.apache.flink.table.runtime.operators.window.TimeWindow;
import org.apache.flink.table.runtime.operators.window.groupwindow.assigners.GroupWindowAssigner;
import org.apache.flink.table.runtime.operators.window.groupwindow.assigners.MergingWindowAssigner;
import org.apache.flink.table.runtime.operators.window.groupwindow.assigners.SessionWindowAssigner;
import org.apache.flink.table.runtime.operators.window.groupwindow.internal.InternalWindowProcessFunction;
import org.apache.flink.table.runtime.operators.window.groupwindow.operator.WindowOperator;
import org.jspecify.annotations.Nullable;

/** Sessions that ignore a row if its own partition has closed every session that it could join or start, as Kafka Streams does. */
final class OpenSessions extends MergingWindowAssigner<TimeWindow> implements Operators.Restricted {
    private static final long serialVersionUID = 1L;

    private final SessionWindowAssigner all;
    private final int watermarkField;
    private final SessionUpdates updates;
    private final WindowOperator<?, ?> operator;

    /** Flink's own state: the current key's sessions. */
    private transient @Nullable MapState<TimeWindow, TimeWindow> sessions;

    /** That of the row which is being assigned. */
    private transient long watermark;

    OpenSessions(SessionWindowAssigner all, int watermarkField, SessionUpdates updates, WindowOperator<?, ?> operator) {
        this.updates = updates;
        this.operator = operator;
        this.all = all;
        this.watermarkField = watermarkField;
    }

    @Override
    public void open(InternalWindowProcessFunction.Context<?, TimeWindow> context) throws Exception {
        sessions = context.getPartitionedState(new MapStateDescriptor<>(
                "session-window-mapping", new TimeWindow.Serializer(), new TimeWindow.Serializer()));
    }

    @Override
    public Collection<TimeWindow> assignWindows(RowData row, long timeMs) throws IOException {
        watermark = row.getLong(watermarkField);
        TimeWindow own = all.assignWindows(row, timeMs).iterator().next();
        return isOpen(own) || joinsOpen(own) ? List.of(own) : List.of();
    }

    /** A closed session stays in the state until the job's watermark passes it, and so for longer in a backlog. */
    private boolean isOpen(TimeWindow session) {
        return session.maxTimestamp() > watermark;
    }

    private boolean joinsOpen(TimeWindow own) throws IOException {
        try {
            return StreamSupport.stream(Objects.requireNonNull(sessions).keys().spliterator(), false)
                    .anyMatch(session -> isOpen(session) && session.intersects(own));
        } catch (Exception unreadable) {
            throw new IOException(unreadable);
        }
    }

    @Override
    public void mergeWindows(
            TimeWindow added,
            NavigableSet<TimeWindow> sorted,
            MergeCallback<TimeWindow, Collection<TimeWindow>> callback) {
        NavigableSet<TimeWindow> neighbours = new TreeSet<>();
        Stream.of(sorted.headSet(added, true).descendingSet(), sorted.tailSet(added, true))
                .forEach(side -> side.stream().filter(this::isOpen).findFirst().ifPresent(neighbours::add));
        all.mergeWindows(added, neighbours, (merged, parts) -> {
            for (TimeWindow part : parts) {
                if ((updates == SessionUpdates.ALL || (updates == SessionUpdates.BOUNDS && !part.equals(merged)))
                        && sorted.contains(part)) {
                    SessionUpdates.delete(operator, part);
                }
            }
            callback.merge(merged, parts);
        });
    }

    @Override
    public GroupWindowAssigner<?> unrestricted() {
        return all;
    }

    @Override
    public TypeSerializer<TimeWindow> getWindowSerializer(ExecutionConfig config) {
        return all.getWindowSerializer(config);
    }

    @Override
    public boolean isEventTime() {
        return true;
    }

    @Override
    public String toString() {
        return all.toString();
    }
}
