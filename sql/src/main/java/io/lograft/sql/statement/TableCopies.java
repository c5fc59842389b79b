package io.lograft.sql.statement;

import io.lograft.sql.catalog.Topics;
import io.lograft.sql.connector.TableCopy;
import io.lograft.sql.schema.Relation;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The local copies of the tables that were pulled from most recently. Thread-safe. */
public final class TableCopies {
    private static final int COPIES_MAX = 16;
    private static final Duration STALENESS_MAX = Duration.ofSeconds(1);

    private final Topics topics;
    private final Map<Relation, Shared> copies = new LinkedHashMap<>(COPIES_MAX, 1, true);
    private volatile long writtenNs = System.nanoTime();

    /** Closed when neither the map nor a query refers to it. */
    private static final class Shared {
        final TableCopy copy;
        int references = 1;
        volatile long checkedNs = System.nanoTime() - STALENESS_MAX.toNanos();

        Shared(TableCopy copy) {
            this.copy = copy;
        }
    }

    interface Reader {
        void read(TableCopy copy) throws IOException;
    }

    public TableCopies(Topics topics) {
        this.topics = topics;
    }

    /** Makes the next reads wait for what this server has just written. */
    void noteWrite() {
        writtenNs = System.nanoTime();
    }

    /** Passes a copy that has this server's writes, and all others that are older than a second. It normally lags by one fetch. */
    void read(Relation table, Reader reader) throws IOException {
        boolean current = false;
        while (!current) {
            Shared shared = acquire(table);
            try {
                current = isRecent(shared) || catchUp(shared);
                if (current) {
                    reader.read(shared.copy);
                }
            } finally {
                release(table, shared, current);
            }
        }
    }

    private boolean isRecent(Shared shared) {
        long checkedNs = shared.checkedNs;
        return System.nanoTime() - checkedNs < STALENESS_MAX.toNanos() && checkedNs - writtenNs > 0;
    }

    private boolean catchUp(Shared shared) throws IOException {
        long startedNs = System.nanoTime();
        boolean current = shared.copy.awaitCurrent(topics.admin());
        if (current) {
            shared.checkedNs = startedNs;
        }
        return current;
    }

    private synchronized Shared acquire(Relation table) throws IOException {
        Shared shared = copies.get(table);
        if (shared == null) {
            if (copies.size() == COPIES_MAX) {
                forget(copies.keySet().iterator().next());
            }
            shared = new Shared(
                    new TableCopy(table, column -> true, List.of(), false, topics.clients(), topics.admin()));
            copies.put(table, shared);
        }
        shared.references++;
        return shared;
    }

    private synchronized void release(Relation table, Shared shared, boolean usable) {
        if (!usable && copies.remove(table, shared)) {
            shared.references--;
        }
        release(shared);
    }

    private static void release(Shared shared) {
        if (--shared.references == 0) {
            shared.copy.close();
        }
    }

    synchronized void forget(Relation table) {
        Shared shared = copies.remove(table);
        if (shared != null) {
            release(shared);
        }
    }
}
