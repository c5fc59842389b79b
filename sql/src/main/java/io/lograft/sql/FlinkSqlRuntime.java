package io.lograft.sql;

import io.lograft.base.real.PrivateDirectories;
import io.lograft.security.ClientSecurity;
import io.lograft.security.tls.Tls;
import io.lograft.service.access.Forwarders;
import io.lograft.service.access.Logins;
import io.lograft.service.access.SecurityCalls;
import io.lograft.service.access.ServiceTls;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.sql.SqlRuntime;
import io.lograft.sql.catalog.Metastore;
import io.lograft.sql.catalog.TopicTimes;
import io.lograft.sql.catalog.Topics;
import io.lograft.sql.connector.Clients;
import io.lograft.sql.engine.FlinkCluster;
import io.lograft.sql.engine.FlinkErrors;
import io.lograft.sql.engine.PersistentQueries;
import io.lograft.sql.engine.Planner;
import io.lograft.sql.engine.QueryRunner;
import io.lograft.sql.engine.ServiceLock;
import io.lograft.sql.engine.Settings;
import io.lograft.sql.engine.TransientQueries;
import io.lograft.sql.http.HttpApi;
import io.lograft.sql.statement.Services;
import io.lograft.sql.statement.TableCopies;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.plugin.PluginUtils;
import org.apache.flink.util.FileUtils;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Wires the server, and supervises its persistent queries on the calling thread. */
public final class FlinkSqlRuntime implements SqlRuntime {
    private static final Logger LOG = LogManager.getLogger(FlinkSqlRuntime.class);
    private static final Duration SUPERVISION_INTERVAL = Duration.ofSeconds(1);
    private static final Duration RIGHTS_INTERVAL = Duration.ofMillis(500);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(20);

    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CountDownLatch stopped = new CountDownLatch(1);

    @Override
    public void validate(Map<String, String> given) throws CommandFailure {
        settings(given);
    }

    private static Settings settings(Map<String, String> given) throws CommandFailure {
        try {
            return Settings.of(given);
        } catch (IllegalArgumentException invalid) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(invalid.getMessage()));
        }
    }

    @Override
    public void runServer(Map<String, String> given) throws Exception {
        Settings settings = settings(given);
        Path state = PrivateDirectories.create(settings.stateDirectory());
        try (FileChannel lock =
                FileChannel.open(state.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new IOException("another SQL server uses " + state
                        + "; connect to it, or set another state.dir and service.id");
            }
            if (settings.flinkUrl().isEmpty()) {
                // They hold copies of records, and an earlier release left them open.
                PrivateDirectories.close(PrivateDirectories.create(state.resolve("checkpoints")));
            }
            // A killed server leaves its working files behind.
            FileUtils.deleteDirectory(state.resolve("tmp").toFile());
            System.setProperty(
                    "java.io.tmpdir",
                    PrivateDirectories.create(state.resolve("tmp")).toString());
            Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
            serve(settings);
        } finally {
            stopped.countDown();
        }
    }

    private void serve(Settings settings) throws Exception {
        String brokers = settings.client().get("bootstrap.servers");
        LOG.info("starting the SQL service {} for {}", settings.serviceId(), brokers);
        Configuration flink = Configuration.fromMap(settings.flink());
        FileSystem.initialize(flink, PluginUtils.createPluginManagerFromRootFolder(flink));
        // With the references to config providers resolved.
        Map<String, String> client = new AbstractConfig(new ConfigDef(), settings.client(), false).originalsStrings();
        Optional<Tls> tls = tls(settings, client);
        try (Logins logins = settings.isSecure() ? new Logins(client, Forwarders.onlyNodes(tls.orElse(null))) : null;
                SecurityCalls security = settings.isSecure() ? securityCalls(client) : null;
                Topics topics = new Topics(new Clients(settings.client()));
                Metastore metastore = new Metastore(topics, settings.prefix());
                ServiceLock lock = ServiceLock.of(settings, metastore.jobName(""));
                FlinkCluster cluster = FlinkCluster.open(settings)) {
            TopicTimes times = new TopicTimes(metastore, topics);
            Planner planner = new Planner(settings, cluster, metastore, topics, times);
            PersistentQueries persistent = new PersistentQueries(
                    settings,
                    cluster,
                    planner,
                    metastore,
                    topics,
                    owner -> security == null ? Optional.empty() : owner.problem(security));
            Services services = new Services(
                    settings,
                    topics,
                    metastore,
                    times,
                    planner,
                    new QueryRunner(planner, cluster, persistent),
                    new TransientQueries(settings, metastore.version()),
                    persistent,
                    new TableCopies(topics));
            HttpApi http = new HttpApi(services, tls, logins);
            if (takeOver(services, http, lock)) {
                times.noteEarlierWriters();
                try {
                    serve(services, http);
                } finally {
                    stopJobs(services, cluster);
                }
            }
        } catch (KafkaException failure) {
            throw new CommandFailure(
                    ExitCode.CANNOT_CONNECT,
                    "cannot use the cluster at " + brokers + ": " + FlinkErrors.cause(failure)
                            + "; check --bootstrap-server, --command-config and `lograft feature describe`");
        }
    }

    /** The server's certificate. When it calls a worker with it, it verifies the worker as it does the cluster. */
    private static Optional<Tls> tls(Settings settings, Map<String, String> client) {
        Map<String, String> all = new HashMap<>(settings.isSecure() ? client : Map.of());
        all.putAll(settings.tls());
        boolean anyHost = all.getOrDefault("ssl.endpoint.identification.algorithm", "https")
                .isBlank();
        return ServiceTls.watch(all).map(tls -> anyHost ? tls.withoutHostVerification() : tls);
    }

    private static SecurityCalls securityCalls(Map<String, String> client) {
        return new SecurityCalls(client.getOrDefault("bootstrap.servers", ""), ClientSecurity.fromProperties(client));
    }

    /** False if the server was stopped while it waited for its predecessor. */
    private boolean takeOver(Services services, HttpApi http, ServiceLock lock)
            throws IOException, InterruptedException {
        Settings settings = services.settings();
        try {
            http.bind();
        } catch (IOException taken) {
            throw new IOException(
                    "cannot listen on port " + settings.port() + ": " + FlinkErrors.cause(taken)
                            + "; choose another --port",
                    taken);
        }
        List<String> lost = services.persistent().withoutCheckpoints();
        if (!lost.isEmpty() && !settings.allowLostCheckpoints()) {
            throw new IOException(
                    settings.checkpointDirectory() + " lacks the checkpoints of " + String.join(", ", lost)
                            + "; use the state.dir or checkpoint.dir of the server that ran them, or another service.id."
                            + " If they are lost, set allow.lost.checkpoints=true and drop these queries");
        }
        services.metastore().takeOver();
        for (int tries = 0; ; tries++) {
            Optional<String> holder = lock.tryAcquire();
            if (holder.isEmpty()) {
                return true;
            }
            if (tries % 30 == 0) {
                LOG.warn("waiting for the previous SQL server to exit: {}", holder.get());
            }
            if (stopping.await(SUPERVISION_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                return false;
            }
            services.metastore().refresh();
            requireOwner(services.metastore());
        }
    }

    /** Those of a remote cluster keep running. */
    private static void stopJobs(Services services, FlinkCluster cluster) {
        if (services.settings().flinkUrl().isEmpty()) {
            cluster.close();
            services.persistent().completeAllTransactions();
        }
    }

    private void serve(Services services, HttpApi http) throws Exception {
        Settings settings = services.settings();
        http.start();
        LOG.info(
                "the SQL server listens on {}://{}:{}",
                settings.tls().containsKey(ServiceTls.CERTIFICATE) ? "https" : "http",
                settings.bindAddress().getHostAddress(),
                http.port());
        // Supervision can wait for a statement's planning, which must not delay this.
        ScheduledExecutorService rights = Executors.newScheduledThreadPool(2, task -> new Thread(task, "rights"));
        try {
            var unused = rights.scheduleWithFixedDelay(
                    services.transients()::confirmRights, 0, RIGHTS_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            unused = rights.scheduleWithFixedDelay(
                    services.persistent()::confirmRights, 0, RIGHTS_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            supervise(services);
        } finally {
            rights.shutdownNow();
            services.transients().all().forEach(TransientQueries.Query::terminate);
            http.stop();
        }
    }

    private void supervise(Services services) throws IOException, InterruptedException {
        Metastore metastore = services.metastore();
        do {
            try {
                metastore.refresh();
                if (metastore.isOwner()) {
                    services.persistent().reconcile(services.transients());
                }
            } catch (KafkaException | SqlError unreachable) {
                LOG.warn("cannot supervise the persistent queries: {}", FlinkErrors.cause(unreachable));
            }
            requireOwner(metastore);
        } while (!stopping.await(SUPERVISION_INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
    }

    private static void requireOwner(Metastore metastore) throws IOException {
        if (!metastore.isOwner()) {
            throw new IOException("another SQL server has taken over " + metastore.topic()
                    + "; give each server of a cluster its own service.id");
        }
    }

    private void stop() {
        stopping.countDown();
        try {
            if (!stopped.await(STOP_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                LOG.warn("exiting without a graceful shutdown; the queries resume from their checkpoints");
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
