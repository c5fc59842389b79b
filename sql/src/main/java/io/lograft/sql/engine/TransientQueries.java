package io.lograft.sql.engine;

import io.lograft.service.access.AccessFailure;
import io.lograft.sql.access.Access;
import io.lograft.sql.catalog.Relations;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Admits the statements that use Flink or a consumer for as long as their request lasts. Thread-safe. */
public final class TransientQueries {
    private static final String ID_PREFIX = "TRANSIENT_";
    /** Half of the server's other request threads. */
    private static final int WAITING_MAX = 32;

    private static final Duration WAIT_LIMIT = Duration.ofMinutes(2);

    private final Settings settings;
    private final Semaphore slots;
    private final String idPrefix;
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong ids = new AtomicLong();
    private final AtomicLong skipped = new AtomicLong();
    private final Map<String, Query> running = new ConcurrentSkipListMap<>();

    /** Holds a slot until it is closed. */
    public final class Query implements AutoCloseable {
        private final String id = idPrefix + ids.incrementAndGet();
        private final String statement;
        private final boolean push;
        private final Results out;
        private final Access access;
        private final Set<String> joined;
        private volatile boolean terminated;
        private volatile boolean closedByClient;
        private volatile @Nullable AccessFailure refusal;

        private Query(String statement, boolean push, Relations relations, Results out) {
            access = relations.access();
            joined = relations.joined();
            this.out = out;
            this.statement = statement;
            this.push = push;
        }

        public String id() {
            return id;
        }

        public String statement() {
            return statement;
        }

        public @Nullable String owner() {
            return access.principal();
        }

        public boolean isPush() {
            return push;
        }

        public void terminate() {
            terminated = true;
            out.abortIfStalled();
        }

        /** Terminates it for a client that wants no more rows, and no error either. */
        public void closeByClient() {
            closedByClient = true;
            terminate();
        }

        public boolean isClosedByClient() {
            return closedByClient;
        }

        /** Throws {@code SqlError} after TERMINATE, and {@code AccessFailure} once the caller has lost a right. */
        public void requireRunning() {
            if (terminated) {
                AccessFailure refused = refusal;
                throw refused != null ? refused : new SqlError("the query was terminated");
            }
        }

        void countSkipped(long records) {
            skipped.addAndGet(records);
        }

        @Override
        public void close() {
            running.remove(id);
            slots.release();
        }
    }

    /** @param generation differs from that of every earlier server */
    public TransientQueries(Settings settings, long generation) {
        idPrefix = ID_PREFIX + generation + "_";
        this.settings = settings;
        slots = new Semaphore(settings.transientQueriesMax(), true);
    }

    /** Waits for a slot, unless only push queries hold them, which do not end by themselves. */
    public Query admit(String statement, boolean push, Relations relations, Results out) throws IOException {
        long startedNs = System.nanoTime();
        waiting.incrementAndGet();
        try {
            for (long waitMs = 0; !slots.tryAcquire(waitMs, TimeUnit.MILLISECONDS); waitMs = 500) {
                if (all().stream().filter(Query::isPush).count() >= settings.transientQueriesMax()
                        || (waitMs == 0 && waiting.get() > WAITING_MAX)
                        || System.nanoTime() - startedNs > WAIT_LIMIT.toNanos()) {
                    throw new SqlError("the server runs its limit of " + settings.transientQueriesMax()
                            + " queries; see SHOW QUERIES and TERMINATE one, or raise transient.queries.max");
                }
                out.flush();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the server is stopping");
        } finally {
            waiting.decrementAndGet();
        }
        Query query = new Query(statement, push, relations, out);
        running.put(query.id, query);
        return query;
    }

    /** The topics that each query joins as of a time, by its ID. */
    public Map<String, Set<String>> joins() {
        return all().stream().collect(Collectors.toMap(Query::id, query -> query.joined));
    }

    public List<Query> all() {
        return List.copyOf(running.values());
    }

    public Optional<Query> find(String id) {
        return Optional.ofNullable(running.get(id.toUpperCase(Locale.ROOT)));
    }

    /** Ends the queries whose callers have lost a right or their login. */
    public void confirmRights() {
        for (Query query : all()) {
            try {
                query.access.confirm();
            } catch (AccessFailure lost) {
                query.refusal = lost;
                query.terminate();
            }
        }
    }

    /** The records that all transient queries have skipped. */
    public long skipped() {
        return skipped.get();
    }

    boolean isRunning(String id) {
        return running.containsKey(id);
    }
}
