package io.lograft.sql.connector;

import io.lograft.sql.format.BadRecord;
import io.lograft.sql.format.RecordDecoder;
import io.lograft.sql.schema.Pseudocolumn;
import io.lograft.sql.schema.Relation;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.types.RowKind;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** A local copy of a table, which its own thread keeps up to date. Serves pull queries, bounded scans and stream-table joins. */
public final class TableCopy implements AutoCloseable {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration STALL_LIMIT = Duration.ofSeconds(60);
    private static final Duration HISTORY = Duration.ofDays(1);

    private final Relation relation;
    private final RecordDecoder decoder;
    private final int timeField;
    private final boolean versioned;
    private final TableStore store;
    private final Uuid topicId;
    private final List<TopicPartition> partitions;
    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Progress progress = new Progress();
    private final Thread thread;
    private volatile boolean loaded;

    // Guarded by this.
    private Map<TopicPartition, Long> positions = Map.of();
    private long advancedNs = System.nanoTime();
    private @Nullable Exception failure;

    /** Rows in key order. */
    public interface Cursor {
        /** Null at the end. */
        @Nullable
        RowData next() throws IOException;
    }

    /** @param versioned whether to keep each key's history for {@link #version}, instead of serving {@link #rows} */
    public TableCopy(
            Relation relation,
            IntPredicate used,
            List<Pseudocolumn> pseudocolumns,
            boolean versioned,
            Clients clients,
            Admin admin)
            throws IOException {
        List<Pseudocolumn> stored = new ArrayList<>(pseudocolumns);
        stored.add(Pseudocolumn.ROWTIME);
        this.relation = relation;
        this.versioned = versioned;
        decoder = new RecordDecoder(relation, used, stored, clients.registry());
        timeField = relation.columns().size() + pseudocolumns.size();
        TopicDescription topic = Clients.describe(admin, relation.topic());
        topicId = topic.topicId();
        partitions = Clients.partitions(topic);
        store = new TableStore(rowType(relation, stored), relation.lookupOrder());
        consumer = clients.consumer(true);
        thread = new Thread(this::follow, "table-" + relation.topic());
        thread.setDaemon(true);
        thread.start();
    }

    static RowType rowType(Relation relation, List<Pseudocolumn> pseudocolumns) {
        List<LogicalType> types = new ArrayList<>(relation.rowType().getChildren());
        pseudocolumns.forEach(column -> types.add(column.dataType().getLogicalType()));
        return RowType.of(types.toArray(LogicalType[]::new));
    }

    /**
     * Returns when the copy holds everything that was committed before the call.
     *
     * @return false if it never will, because the topic has been recreated or has more partitions
     */
    public boolean awaitCurrent(Admin admin) throws IOException {
        var description = admin.describeTopics(List.of(relation.topic())).allTopicNames();
        Map<TopicPartition, Long> ends = Clients.ends(admin, partitions);
        if (Clients.await(description).values().stream()
                .anyMatch(now ->
                        !now.topicId().equals(topicId) || now.partitions().size() != partitions.size())) {
            return false;
        }
        long startedNs = System.nanoTime();
        synchronized (this) {
            requireRunning();
            while (ends.entrySet().stream()
                    .anyMatch(end -> positions.getOrDefault(end.getKey(), 0L) < end.getValue())) {
                long nowNs = System.nanoTime();
                if (Math.min(nowNs - advancedNs, nowNs - startedNs) > STALL_LIMIT.toNanos()) {
                    throw new IOException(
                            "cannot read the topic " + relation.topic() + " to its end; see `lograft cluster health`");
                }
                try {
                    TimeUnit.MILLISECONDS.timedWait(this, POLL.toMillis());
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException("reading " + relation.topic());
                }
                requireRunning();
            }
        }
        loaded = true;
        return true;
    }

    private synchronized void requireRunning() throws IOException {
        if (failure != null) {
            throw new IOException("cannot read the topic " + relation.topic() + ": " + failure.getMessage(), failure);
        }
    }

    /** The rows whose first columns of {@link Relation#lookupOrder} have these values, in Flink's internal form. They may have extra fields at the end. */
    public Cursor rows(List<?> keyValues) throws IOException {
        byte[] prefix = store.key(keyValues);
        return new Cursor() {
            private byte[] from = prefix;

            @Override
            public @Nullable RowData next() throws IOException {
                TableStore.Entry entry = store.first(prefix, from);
                if (entry == null) {
                    return null;
                }
                from = entry.next;
                return entry.row;
            }
        };
    }

    @Nullable
    RowData version(List<?> keyValues, long timeMs) throws IOException {
        requireRunning();
        return store.version(keyValues, timeMs);
    }

    boolean startsAfter(List<?> keyValues, long timeMs) throws IOException {
        return store.startsAfter(keyValues, timeMs);
    }

    /** May lag behind the copy's thread. */
    public Progress progress() {
        return progress.clone();
    }

    private void follow() {
        try {
            consumer.assign(partitions);
            while (true) {
                Map<TopicPartition, Long> reached = new HashMap<>();
                partitions.forEach(partition -> reached.put(partition, consumer.position(partition)));
                advanceTo(reached);
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(POLL)) {
                    apply(record);
                }
            }
        } catch (IOException | RuntimeException stopped) {
            fail(stopped);
        } finally {
            Utils.closeQuietly(() -> consumer.close(CloseOptions.timeout(Duration.ZERO)), relation.topic());
        }
    }

    private void apply(ConsumerRecord<byte[], byte[]> record) throws IOException {
        GenericRowData row;
        try {
            row = decoder.decode(record);
        } catch (BadRecord bad) {
            progress.countSkipped(String.valueOf(bad.getMessage()));
            return;
        }
        if (row == null) {
            return;
        }
        progress.countRead();
        row.setRowKind(row.getRowKind() == RowKind.DELETE ? RowKind.DELETE : RowKind.INSERT);
        if (!versioned) {
            store.put(row);
            return;
        }
        store.putVersion(row, row.getLong(timeField));
        if (loaded) {
            store.expire(row, row.getLong(timeField) - HISTORY.toMillis());
        }
    }

    private synchronized void advanceTo(Map<TopicPartition, Long> reached) {
        if (!reached.equals(positions)) {
            positions = reached;
            advancedNs = System.nanoTime();
            notifyAll();
        }
    }

    private synchronized void fail(Exception cause) {
        failure = cause;
        notifyAll();
    }

    /** Waits for the thread, because a job's class loader is closed afterwards. */
    @Override
    public void close() {
        consumer.wakeup();
        store.close();
        Clients.uninterruptibly(() -> thread.join(STALL_LIMIT.toMillis()));
    }
}
