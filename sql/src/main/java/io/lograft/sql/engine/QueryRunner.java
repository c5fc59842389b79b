package io.lograft.sql.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.sql.catalog.Relations;
import io.lograft.sql.catalog.TopicCatalog.Range;
import io.lograft.sql.engine.TransientJob.Change;
import io.lograft.sql.syntax.Sql;
import io.lograft.sql.syntax.SqlError;
import io.lograft.sql.translate.Translation;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.apache.calcite.rel.core.Sort;
import org.apache.flink.table.api.TableException;
import org.apache.flink.table.api.TableResult;
import org.apache.flink.table.api.internal.TableEnvironmentInternal;
import org.apache.flink.table.api.internal.TableResultInternal;
import org.apache.flink.table.operations.Operation;
import org.apache.flink.table.operations.QueryOperation;
import org.apache.flink.table.planner.operations.PlannerQueryOperation;
import org.apache.flink.types.RowKind;

/**
 * Runs a query for a client. A bounded one runs in Flink's batch mode, which spills to disk and emits only final rows. What that mode
 * lacks, such as session windows, runs in streaming mode over the same bounded input.
 */
public final class QueryRunner {
    private static final long FOLDED_BYTES_MAX = 16L << 20;
    private static final int FOLDED_ROW_OVERHEAD_BYTES = 100;
    private static final Duration WRITERS_POLL = Duration.ofMillis(200);
    private static final Duration WRITERS_LIMIT = Duration.ofMinutes(1);

    private final Planner planner;
    private final FlinkCluster cluster;
    private final PersistentQueries persistent;

    /** A query, and the relations with which it was translated. */
    public record Request(Translation translation, Session session, Relations relations, TransientQueries.Query query) {
        long limit() {
            return translation.limit().orElse(Long.MAX_VALUE);
        }
    }

    public QueryRunner(Planner planner, FlinkCluster cluster, PersistentQueries persistent) {
        this.persistent = persistent;
        this.planner = planner;
        this.cluster = cluster;
    }

    public void run(Request request, Results out) throws IOException {
        awaitTableWriters(request, "", out);
        Translation translation = request.translation;
        Sql sql = translation.sql();
        TableResultInternal result = null;
        if (!translation.push() && !translation.sessions()) {
            TableEnvironmentInternal flink = open(request, true);
            Operation operation = parse(flink, sql);
            // Flink's LIMIT makes a sort cheaper, but otherwise holds the rows back until all input is read.
            if (request.limit() <= Integer.MAX_VALUE && isSorted(operation)) {
                operation = parse(
                        flink, Sql.join(List.of(sql, Sql.verbatim(SqlError.NOWHERE, "LIMIT " + request.limit()))));
            }
            try {
                result = flink.executeInternal(operation);
            } catch (RuntimeException | AssertionError failure) {
                requireBatchLimitation(
                        sql, operation, failure, translation.limit().isPresent());
            }
        }
        boolean folded = result == null && !translation.push() && !translation.sessions();
        if (result == null) {
            TableEnvironmentInternal flink = open(request, false);
            result = FlinkErrors.translating(sql, () -> flink.executeInternal(parse(flink, sql)));
        }
        try (TransientJob job = new TransientJob(cluster, request.query, sql, result, out)) {
            out.columns(request.query.id(), translation.push(), job.type());
            if (folded) {
                fold(job, request.limit(), out);
            } else {
                forward(job, request.limit(), out);
            }
            job.finish();
        }
    }

    private void awaitTableWriters(Request request, String sink, Results out) throws IOException {
        List<TableWriters.Input> sources = request.relations.used().stream()
                .filter(relation -> !relation.name().equalsIgnoreCase(sink))
                .map(TableWriters.Input::of)
                .toList();
        TableWriters writers = persistent.writers(sources, request.query.id());
        long startedNs = System.nanoTime();
        for (Optional<String> behind = writers.behind(); behind.isPresent(); behind = writers.behind()) {
            if (System.nanoTime() - startedNs > WRITERS_LIMIT.toNanos()) {
                throw new SqlError("this join could match outdated rows, because " + behind.get());
            }
            request.query.requireRunning();
            out.flush();
            LockSupport.parkNanos(WRITERS_POLL.toNanos());
        }
    }

    /** The environment in which the query would be planned. */
    public TableEnvironmentInternal open(Request request, boolean batch) {
        Map<String, String> options = planner.options(request.session, request.translation);
        options.put("pipeline.name", planner.jobName(request.query));
        options.put(Session.RUNTIME_MODE, batch ? "batch" : "streaming");
        options.put(LocalResults.WANTED.key(), "true");
        boolean push = request.translation.push();
        if (!push) {
            options.put("__table.exec.sort.non-temporal.enabled__", "true");
        }
        return planner.open(
                request.session.setup(),
                request.relations,
                push ? request.session.pushRange() : Range.EXISTING,
                options);
    }

    private static Operation parse(TableEnvironmentInternal flink, Sql sql) {
        Operation operation = FlinkErrors.translating(
                sql, () -> flink.getParser().parse(sql.toString()).get(0));
        if (!(operation instanceof QueryOperation)) {
            throw new SqlError("EMIT CHANGES applies to a SELECT; remove it");
        }
        return operation;
    }

    private static boolean isSorted(Operation operation) {
        return operation instanceof PlannerQueryOperation planned
                && (planned.getCalciteTree() instanceof Sort
                        || planned.getCalciteTree().getInputs().stream().anyMatch(Sort.class::isInstance));
    }

    /** Throws the failure unless streaming mode may give the result. */
    private static void requireBatchLimitation(Sql sql, Operation operation, Throwable failure, boolean counted) {
        SqlError error = FlinkErrors.translate(sql, failure);
        // Streaming mode would give the top rows without their order.
        boolean topN = !counted
                && operation instanceof PlannerQueryOperation planned
                && planned.getCalciteTree() instanceof Sort sort
                && (sort.fetch != null || sort.offset != null);
        if (topN || !(failure instanceof TableException || failure instanceof UnsupportedOperationException)) {
            throw error;
        }
    }

    /** An update's old row is left out. If no new row follows it, the row has left the result. */
    private static void forward(TransientJob job, long limit, Results out) throws IOException {
        Change retracted = null;
        for (long sent = 0; sent < limit && !job.hasEnded(); ) {
            Change change = job.poll();
            if (retracted != null && (change == null || change.kind != RowKind.UPDATE_AFTER)) {
                out.row(retracted.json, true);
                sent++;
            }
            retracted = change != null && change.kind == RowKind.UPDATE_BEFORE ? change : null;
            if (change != null && retracted == null && sent < limit) {
                out.row(change.json, change.kind == RowKind.DELETE);
                sent++;
            }
        }
    }

    /** Applies a changelog, and sends the rows that remain. */
    private static void fold(TransientJob job, long limit, Results out) throws IOException {
        Map<String, Long> rows = new LinkedHashMap<>();
        long bytes = 0;
        while (!job.hasEnded()) {
            Change change = job.poll();
            if (change == null) {
                continue;
            }
            boolean adds = change.kind == RowKind.INSERT || change.kind == RowKind.UPDATE_AFTER;
            int before = rows.size();
            rows.merge(
                    new String(change.json, UTF_8),
                    adds ? 1L : -1L,
                    (old, delta) -> old + delta == 0 ? null : old + delta);
            bytes += (long) (rows.size() - before) * (change.json.length + FOLDED_ROW_OVERHEAD_BYTES);
            if (bytes > FOLDED_BYTES_MAX) {
                throw new SqlError("this query's result must be buffered, and exceeds " + (FOLDED_BYTES_MAX >> 20)
                        + " MiB; filter it, add EMIT CHANGES, or use CREATE TABLE ... AS SELECT");
            }
        }
        long sent = 0;
        for (Map.Entry<String, Long> row : rows.entrySet()) {
            for (long i = 0; i < row.getValue() && sent < limit; i++, sent++) {
                out.row(row.getKey().getBytes(UTF_8), false);
            }
        }
    }

    /**
     * Runs an INSERT over the existing records, and returns when it has finished.
     *
     * @param start submits the job in the environment that it gets
     */
    public void insert(
            Request request,
            Sql insert,
            String sink,
            Function<TableEnvironmentInternal, TableResult> start,
            Results out)
            throws IOException {
        Map<String, String> options = planner.options(request.session, request.translation);
        options.put("pipeline.name", planner.jobName(request.query));
        options.put(Session.RUNTIME_MODE, "batch");
        TableEnvironmentInternal flink =
                planner.open(request.session.setup(), request.relations, Range.EXISTING, options);
        awaitTableWriters(request, sink, out);
        var result = (TableResultInternal) FlinkErrors.translating(insert, () -> start.apply(flink));
        try (TransientJob job = new TransientJob(cluster, request.query, insert, result, out)) {
            while (!job.hasEnded()) {
                job.poll();
            }
            job.finish();
        }
    }
}
