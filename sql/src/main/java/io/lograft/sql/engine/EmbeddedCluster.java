package io.lograft.sql.engine;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.entrypoint.component.DispatcherResourceManagerComponentFactory;
import org.apache.flink.runtime.highavailability.HighAvailabilityServices;
import org.apache.flink.runtime.highavailability.JobResultEntry;
import org.apache.flink.runtime.highavailability.JobResultStore;
import org.apache.flink.runtime.highavailability.nonha.embedded.EmbeddedHaServices;
import org.apache.flink.runtime.highavailability.nonha.embedded.EmbeddedJobResultStore;
import org.apache.flink.runtime.minicluster.MiniCluster;
import org.apache.flink.runtime.minicluster.MiniClusterConfiguration;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Flink in the server's process, with a slot for every query that may run. */
final class EmbeddedCluster extends MiniCluster {
    private static final Logger LOG = LogManager.getLogger(EmbeddedCluster.class);
    private static final long REGISTRATION_LIMIT_NS = TimeUnit.MINUTES.toNanos(2);

    private static final long POLL_MS = 20;

    private final EndedJobs ended;

    EmbeddedCluster(Settings settings, EndedJobs ended) throws IOException, InterruptedException {
        super(configuration(settings));
        this.ended = ended;
    }

    private static MiniClusterConfiguration configuration(Settings settings) throws IOException, InterruptedException {
        int slots = (settings.transientQueriesMax() + settings.persistentQueriesMax()) * settings.parallelism();
        Configuration configuration = Configuration.fromMap(Map.of(
                // Reserved, but allocated only by queries that use it.
                "taskmanager.memory.managed.size", (long) slots * settings.queryMemoryMb() + "m",
                "taskmanager.memory.network.max", 64 * settings.parallelism() + "m",
                "taskmanager.network.sort-shuffle.min-buffers", "64",
                // Heartbeats carry the queries' counters.
                "heartbeat.interval", "1s",
                "heartbeat.timeout", "10min",
                "pekko.ask.timeout", "2min",
                "rest.bind-address", "127.0.0.1",
                "rest.address", "127.0.0.1",
                "rest.bind-port", "0",
                "jobmanager.bind-host", "127.0.0.1"));
        configuration.setString("taskmanager.bind-host", "127.0.0.1");
        // As in planning: a library in a function's jar must not hide the server's.
        configuration.setString("classloader.resolve-order", "parent-first");
        configuration.setString("web.submit.enable", "false");
        boolean restWanted = settings.flink().keySet().stream().anyMatch(name -> name.matches("rest\\.(bind-)?port"));
        configuration.set(ClosedRestPort.ENABLED, settings.isGuarded() || !restWanted);
        if (settings.isGuarded()) {
            InternalTls.settings(settings.stateDirectory().resolve("flink-tls")).forEach(configuration::setString);
        }
        settings.flink().forEach(configuration::setString);
        return new MiniClusterConfiguration.Builder()
                .setConfiguration(configuration)
                .setCommonBindAddress("127.0.0.1")
                .setNumTaskManagers(1)
                .setNumSlotsPerTaskManager(slots)
                .build();
    }

    /**
     * Starts another TaskManager if there is none. Flink ends its own when a failed task cannot be closed, as during an outage of the brokers, or
     * does not react to being cancelled.
     */
    synchronized void replaceLostTaskManager() throws Exception {
        if (taskManagers() == 0) {
            LOG.warn("Flink's TaskManager has ended; starting another");
            startTaskManager();
            awaitTaskManager();
        }
    }

    /** Until one has registered, after which it can run jobs. */
    void awaitTaskManager() throws ExecutionException, InterruptedException {
        long startNs = System.nanoTime();
        while (taskManagers() == 0) {
            if (System.nanoTime() - startNs > REGISTRATION_LIMIT_NS) {
                throw new IllegalStateException(
                        "Flink's TaskManager did not start within 2 minutes; see the server's log");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    int taskManagers() throws ExecutionException, InterruptedException {
        return requestClusterOverview().get().getNumTaskManagersConnected();
    }

    @Override
    public void close() {
        closeAsync().join();
    }

    /** A MiniCluster would keep the result of every job that it has ever run. */
    @Override
    @SuppressWarnings("try") // The subclass inherits Flink's close().
    protected HighAvailabilityServices createHighAvailabilityServices(Configuration configuration, Executor executor) {
        JobResultStore none = new EmbeddedJobResultStore() {
            @Override
            public void createDirtyResultInternal(JobResultEntry entry) {}

            @Override
            public void markResultAsCleanInternal(JobID job) {}
        };
        return new EmbeddedHaServices(executor) {
            @Override
            public JobResultStore getJobResultStore() {
                return none;
            }
        };
    }

    /** It would also keep every job's graph. */
    @Override
    protected DispatcherResourceManagerComponentFactory createDispatcherResourceManagerComponentFactory() {
        DispatcherResourceManagerComponentFactory standard = super.createDispatcherResourceManagerComponentFactory();
        return (configuration,
                id,
                io,
                rpc,
                ha,
                blobs,
                heartbeats,
                tokens,
                metrics,
                unbounded,
                queries,
                enrichers,
                fatal) -> standard.create(
                configuration, id, io, rpc, ha, blobs, heartbeats, tokens, metrics, ended, queries, enrichers, fatal);
    }
}
