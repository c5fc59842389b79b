package io.lograft.sql.engine;

import static io.lograft.sql.connector.Clients.await;

import io.lograft.service.access.AccessFailure;
import io.lograft.sql.access.Access;
import io.lograft.sql.access.Owner;
import io.lograft.sql.catalog.Metastore;
import io.lograft.sql.catalog.StoredQuery;
import io.lograft.sql.catalog.StoredQuery.Phase;
import io.lograft.sql.catalog.Topics;
import io.lograft.sql.connector.Progress;
import io.lograft.sql.connector.RelationFactory;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.runtime.client.JobStatusMessage;
import org.apache.flink.util.function.ThrowingRunnable;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one job running for each stored query. Flink restarts a failing job a few times; after that, and after a restart of this server
 * or of Flink, {@link #reconcile} submits it again from its latest checkpoint. Changes hold the metastore's lock; reports take none.
 */
public final class PersistentQueries {
    private static final Logger LOG = LogManager.getLogger(PersistentQueries.class);
    private static final Duration RETRY_MIN = Duration.ofSeconds(2);
    private static final Duration RETRY_MAX = Duration.ofSeconds(60);
    private static final int NAME_LENGTH_MAX = 60;
    private static final Map<String, String> RESTARTS = Map.of(
            "restart-strategy.type", "exponential-delay",
            "restart-strategy.exponential-delay.attempts-before-reset-backoff", "2",
            "restart-strategy.exponential-delay.reset-backoff-threshold", "1 min");

    private final Settings settings;
    private final FlinkCluster cluster;
    private final Planner planner;
    private final Metastore metastore;
    private final Topics topics;
    private final Function<Owner, Optional<String>> ownerProblems;
    private final Map<String, Run> runs = new ConcurrentHashMap<>();
    /** The IDs that were reserved since the last supervision step. */
    private final Set<String> reserved = new HashSet<>();

    /** Changes if a restored cluster takes over the brokers' addresses. */
    private String clusterId;

    public enum State {
        STARTING,
        RUNNING,
        /** Waits to be submitted again. */
        FAILED,
        PAUSED,
        FINISHED,
        TERMINATING
    }

    /**
     * A query's state at one moment.
     *
     * @param checkpointMs when the latest checkpoint completed, or 0
     * @param failure the last one, unless a checkpoint has completed since; or else what it waits for
     */
    public record Report(
            StoredQuery query,
            State state,
            Progress progress,
            long checkpointMs,
            long failures,
            @Nullable String failure) {
        /** The failure, or else the last gap in the query's input. */
        public @Nullable String error() {
            return failure != null || progress.gaps() == 0 ? failure : progress.lastGap();
        }
    }

    private static final class Run {
        volatile @Nullable JobID job;
        volatile State state = State.STARTING;
        volatile @Nullable String error;
        volatile long failedMs;
        /** Whether the last job is known to have left no open transaction. */
        volatile boolean transactionsCompleted;

        /** Why its job is not submitted yet. */
        volatile @Nullable String waitsFor;

        @Nullable
        TableWriters writers;

        final AtomicLong failures = new AtomicLong();
        /** The cluster that the checkpoints are known to belong to. */
        String clusterId = "";

        Duration backoff = RETRY_MIN;
        long retryNs = System.nanoTime();
    }

    /** Takes a function that says why an owner's query must not run. */
    public PersistentQueries(
            Settings settings,
            FlinkCluster cluster,
            Planner planner,
            Metastore metastore,
            Topics topics,
            Function<Owner, Optional<String>> ownerProblems) {
        this.ownerProblems = ownerProblems;
        this.settings = settings;
        this.cluster = cluster;
        this.planner = planner;
        this.metastore = metastore;
        this.topics = topics;
        this.clusterId = topics.clusterId();
    }

    /** Reserves an ID and its checkpoint directory. Call it before the statement's other effects, and hold the lock until {@link #add}. */
    public String reserve(String kind, String sink) throws IOException {
        if (metastore.queries.all().stream().filter(StoredQuery::active).count() >= settings.persistentQueriesMax()) {
            throw new SqlError("the server runs its limit of " + settings.persistentQueriesMax()
                    + " persistent queries; TERMINATE one, or raise persistent.queries.max");
        }
        String name = sink.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_");
        String id =
                kind + "_" + name.substring(0, Math.min(name.length(), NAME_LENGTH_MAX)) + "_" + metastore.version();
        reserved.add(id);
        checkpoints(id).create();
        return id;
    }

    /** Stores and submits the query. If the submission fails, it is tried again later; the result is then the error. */
    public Optional<String> add(StoredQuery query) {
        synchronized (metastore) {
            metastore.queries.put(query.id(), query);
            storeSink(query);
            Run run = run(query);
            start(query, run);
            return Optional.ofNullable(run.error).or(() -> Optional.ofNullable(run.waitsFor));
        }
    }

    /** Continues the query that has this ID with another plan, from its latest checkpoint. The result is as for {@link #add}. */
    public Optional<String> replace(StoredQuery query) throws IOException {
        synchronized (metastore) {
            // First, or a later server could adopt the old plan's job.
            stopJob(query, run(query), active(cluster.jobs(), query));
            runs.remove(query.id());
            metastore.queries.put(query.id(), query);
            storeSink(query);
            reconcile(query, run(query), cluster.jobs());
            return Optional.ofNullable(run(query).error);
        }
    }

    /** A paused query has no job and no open transaction. If this fails after storing the wish, {@link #reconcile} completes it. */
    public void setPaused(StoredQuery query, boolean paused) throws IOException {
        synchronized (metastore) {
            if (query.paused() != paused) {
                metastore.queries.put(query.id(), query.withPaused(paused));
                run(query).retryNs = System.nanoTime();
            }
            reconcile(query.withPaused(paused), run(query), cluster.jobs());
        }
    }

    private void storeSink(StoredQuery query) {
        if (query.created() != null && !metastore.relations.find(query.sink()).equals(Optional.of(query.created()))) {
            metastore.relations.put(query.sink(), query.created());
        }
    }

    /** Stops the query permanently. Results that it has not committed are discarded. If this fails, {@link #reconcile} completes it. */
    public void terminate(StoredQuery query) throws IOException {
        synchronized (metastore) {
            metastore.queries.put(query.id(), query.in(Phase.TERMINATING));
            remove(query);
        }
    }

    private void remove(StoredQuery query) throws IOException {
        active(cluster.jobs(), query).forEach(cluster::cancel);
        new OpenTransactions(topics, group(query)).complete(Optional.empty());
        checkpoints(query.id()).delete();
        try {
            await(topics.admin().deleteConsumerGroups(List.of(group(query))).all());
        } catch (GroupIdNotFoundException | GroupNotEmptyException notOurs) {
            LOG.debug("{} leaves no group of its own", query.id());
        }
        metastore.queries.remove(query.id());
        runs.remove(query.id());
    }

    /** The active queries that cannot resume, because their checkpoint directory is missing. */
    public List<String> withoutCheckpoints() throws IOException {
        List<String> ids = new ArrayList<>();
        for (StoredQuery query : metastore.queries.all()) {
            if (query.active() && !checkpoints(query.id()).exist()) {
                ids.add(query.id());
            }
        }
        return ids;
    }

    /** Ends the transactions that the jobs have left. No job may be running or start afterwards. */
    public void completeAllTransactions() {
        metastore.queries.all().stream()
                .filter(query -> query.active() && !run(query).transactionsCompleted)
                .forEach(query -> attempt(query.id(), () -> completeTransactions(query)));
    }

    private void completeTransactions(StoredQuery query) throws IOException {
        Checkpoints checkpoints = checkpoints(query.id());
        // Without them, it is unknown which transactions count as written.
        if (checkpoints.exist()) {
            new OpenTransactions(topics, group(query)).complete(checkpoints.latestPath());
        }
    }

    /** Compares the stored queries with Flink's jobs, starts what is missing, and cancels what no query owns. */
    public void reconcile(TransientQueries transients) {
        synchronized (metastore) {
            // Their statements have ended, and may have failed.
            reserved.stream()
                    .filter(id -> metastore.queries.find(id).isEmpty())
                    .forEach(id -> attempt(id, checkpoints(id)::delete));
            reserved.clear();
            clusterId = topics.clusterId();
            Collection<JobStatusMessage> jobs;
            try {
                jobs = cluster.jobs();
            } catch (SqlError unreachable) {
                runs.values().forEach(run -> note(run, String.valueOf(unreachable.getMessage())));
                throw unreachable;
            }
            for (JobStatusMessage job : jobs) {
                if (!job.getJobState().isGloballyTerminalState() && isOrphan(job.getJobName(), transients)) {
                    attempt(job.getJobName(), () -> cluster.cancel(job.getJobId()));
                }
            }
            for (StoredQuery query : metastore.queries.all()) {
                if (query.active()) {
                    attempt(query.id(), () -> {
                        storeSink(query);
                        reconcile(query, run(query), jobs);
                    });
                } else if (query.phase() == Phase.TERMINATING) {
                    attempt(query.id(), () -> remove(query));
                }
            }
            cluster.forgetEnded(job -> isOrphan(job.getJobName(), transients)
                    || (job.getStatus() != JobStatus.FINISHED
                            && !transients.isRunning(queryId(job.getJobName()))
                            && runs.values().stream()
                                    .noneMatch(run -> job.getJobId().equals(run.job))));
        }
    }

    /** Cancels the jobs whose owners have lost their rights. Takes no lock: planning a user's statement can hold that for any time. */
    public void confirmRights() {
        for (StoredQuery query : metastore.queries.all()) {
            Run run = runs.get(query.id());
            JobID job = run == null ? null : run.job;
            try {
                if (job != null
                        && query.active()
                        && Optional.ofNullable(query.owner())
                                .flatMap(ownerProblems)
                                .isPresent()) {
                    cluster.cancel(job);
                }
            } catch (RuntimeException failure) {
                LOG.debug("cannot confirm the rights of {}; supervision reports it", query.id(), failure);
            }
        }
    }

    /** One query's trouble must not keep the others from being supervised. */
    private static void attempt(String query, ThrowingRunnable<IOException> step) {
        try {
            step.run();
        } catch (IOException | KafkaException | SqlError | AccessFailure failure) {
            LOG.warn("cannot supervise {}: {}", query, FlinkErrors.cause(failure));
        }
    }

    private boolean isOrphan(String jobName, TransientQueries transients) {
        String id = queryId(jobName);
        return !id.isEmpty() && metastore.queries.find(id).isEmpty() && !transients.isRunning(id);
    }

    /** Empty for the jobs of others. */
    private String queryId(String jobName) {
        String prefix = metastore.jobName("");
        return jobName.startsWith(prefix) ? jobName.substring(prefix.length()) : "";
    }

    private void reconcile(StoredQuery query, Run run, Collection<JobStatusMessage> jobs) throws IOException {
        if (jobs.stream()
                .anyMatch(
                        ended -> ended.getJobName().equals(name(query)) && ended.getJobState() == JobStatus.FINISHED)) {
            metastore.queries.put(query.id(), query.in(Phase.FINISHED));
            return;
        }
        List<JobID> active = active(jobs, query);
        Optional<String> foreign = claimCheckpoints(query, run);
        if (query.paused()) {
            run.state = State.STARTING;
            run.error = null;
            run.waitsFor = null;
            run.writers = null;
            stopJob(query, run, active);
            return;
        }
        Optional<String> problem = foreign.or(() -> Optional.ofNullable(query.owner())
                .flatMap(ownerProblems)
                .map(why -> why + "; restore that, or TERMINATE the query"));
        if (problem.isPresent()) {
            suspend(query, run, "stopped, because " + problem.get());
            stopJob(query, run, active);
            return;
        }
        // On a remote cluster this may be the job of an earlier server, or one whose submission timed out.
        JobID job = run.job == null ? active.stream().findFirst().orElse(null) : run.job;
        run.job = job;
        active.stream().filter(other -> !other.equals(job)).forEach(cluster::cancel);
        if (job != null) {
            run.transactionsCompleted = false;
            Optional<JobStatus> status = jobs.stream()
                    .filter(listed -> listed.getJobId().equals(job))
                    .map(JobStatusMessage::getJobState)
                    .findFirst()
                    .or(() -> cluster.status(job));
            if (status.isEmpty() || status.get() == JobStatus.FAILED || status.get() == JobStatus.CANCELED) {
                fail(query, run, status.isEmpty() ? "Flink has lost the job" : cluster.failure(job));
            } else {
                run.state = status.get() == JobStatus.RUNNING ? State.RUNNING : State.STARTING;
            }
        } else if (System.nanoTime() - run.retryNs >= 0) {
            start(query, run);
        }
    }

    /** Returns why the query must not use its checkpoints. Missing ones are reported when it starts. */
    private Optional<String> claimCheckpoints(StoredQuery query, Run run) {
        Checkpoints checkpoints = checkpoints(query.id());
        try {
            if (run.clusterId.equals(clusterId) || !checkpoints.exist()) {
                return Optional.empty();
            }
            Optional<String> problem = checkpoints.claim(clusterId);
            run.clusterId = problem.isEmpty() ? clusterId : "";
            return problem;
        } catch (IOException failure) {
            return Optional.of(
                    "its checkpoints are inaccessible: " + FlinkErrors.cause(failure) + "; check checkpoint.dir");
        }
    }

    private void stopJob(StoredQuery query, Run run, List<JobID> active) throws IOException {
        JobID known = run.job;
        // Flink's list may omit a job.
        if (known != null && cluster.status(known).isPresent()) {
            cluster.cancel(known);
        }
        active.forEach(cluster::cancel);
        run.job = null;
        if (!run.transactionsCompleted || !active.isEmpty()) {
            run.transactionsCompleted = false;
            completeTransactions(query);
            run.transactionsCompleted = true;
        }
    }

    private void start(StoredQuery query, Run run) {
        try {
            if (mustWait(query, run)) {
                // The last job's transaction must not expire meanwhile.
                stopJob(query, run, List.of());
                return;
            }
            run.transactionsCompleted = false;
            Map<String, String> options = new HashMap<>(RESTARTS);
            options.putAll(query.configuration());
            options.putAll(checkpoints(query.id()).resume());
            new OpenTransactions(topics, group(query)).forgetAbandoned(checkpoints(query.id()));
            options.put("pipeline.name", name(query));
            options.put(RelationFactory.GROUP.key(), group(query));
            run.job = planner.restore(query, planner.relations(Session.NEW, new Access(null)), options)
                    .execute()
                    .getJobClient()
                    .orElseThrow()
                    .getJobID();
            run.state = State.RUNNING;
            LOG.info(
                    "started {} from {}",
                    query.id(),
                    options.getOrDefault("execution.state-recovery.path", "its beginning"));
        } catch (IOException | RuntimeException failure) {
            LOG.debug("cannot start {}", query.id(), failure);
            fail(query, run, FlinkErrors.cause(failure));
        }
    }

    private boolean mustWait(StoredQuery query, Run run) {
        TableWriters writers =
                run.writers != null ? run.writers : writers(TableWriters.sources(metastore, query), query.id());
        Optional<String> behind = writers.behind();
        run.writers = behind.isPresent() ? writers : null;
        run.waitsFor = behind.map(why -> "it waits, because " + why).orElse(null);
        return behind.isPresent();
    }

    TableWriters writers(List<TableWriters.Input> sources, String queryId) {
        return new TableWriters(metastore, topics, this::group, sources, queryId);
    }

    private static void fail(StoredQuery query, Run run, String error) {
        boolean wasHealthy =
                System.nanoTime() - run.retryNs > RETRY_MAX.multipliedBy(2).toNanos();
        run.backoff = wasHealthy ? RETRY_MIN : run.backoff;
        run.retryNs = System.nanoTime() + run.backoff.toNanos();
        LOG.warn("{} failed, and is restarted in {} s: {}", query.id(), run.backoff.toSeconds(), error);
        run.backoff = run.backoff.multipliedBy(2).compareTo(RETRY_MAX) < 0 ? run.backoff.multipliedBy(2) : RETRY_MAX;
        run.job = null;
        run.failures.incrementAndGet();
        note(run, error);
    }

    private static void suspend(StoredQuery query, Run run, String error) {
        if (!error.equals(run.error)) {
            LOG.warn("{} is {}", query.id(), error);
        }
        note(run, error);
    }

    private static void note(Run run, String error) {
        run.error = error;
        run.failedMs = System.currentTimeMillis();
        run.state = State.FAILED;
    }

    public Report report(StoredQuery query) {
        Run run = runs.getOrDefault(query.id(), new Run());
        JobID job = run.job;
        Progress progress = new Progress();
        long checkpointMs = 0;
        try {
            checkpointMs = checkpoints(query.id()).latestCompletedMs();
            progress = job == null || run.state == State.FAILED ? progress : cluster.progress(job);
        } catch (IOException | SqlError unavailable) {
            LOG.debug("no progress of {}", query.id(), unavailable);
        }
        return new Report(
                query,
                query.paused()
                        ? State.PAUSED
                        : query.active()
                                ? run.state
                                : State.valueOf(query.phase().name()),
                progress,
                checkpointMs,
                run.failures.get(),
                checkpointMs > run.failedMs && run.state != State.FAILED
                        ? run.waitsFor
                        : Optional.ofNullable(run.error).orElse(run.waitsFor));
    }

    public List<Report> reports() {
        return metastore.queries.all().stream().map(this::report).toList();
    }

    private List<JobID> active(Collection<JobStatusMessage> jobs, StoredQuery query) {
        return jobs.stream()
                .filter(job -> job.getJobName().equals(name(query))
                        && !job.getJobState().isGloballyTerminalState())
                .map(JobStatusMessage::getJobId)
                .toList();
    }

    private Run run(StoredQuery query) {
        return runs.computeIfAbsent(query.id(), unused -> new Run());
    }

    private String name(StoredQuery query) {
        return metastore.jobName(query.id());
    }

    /** The consumer group that shows its lag. */
    public String group(StoredQuery query) {
        return settings.prefix() + "-" + query.id();
    }

    private Checkpoints checkpoints(String id) {
        return new Checkpoints(settings.checkpointDirectory(), metastore.jobName(id));
    }
}
