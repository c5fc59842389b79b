package io.lograft.cli.sql;

import io.lograft.cli.common.Launcher;
import io.lograft.cli.local.ClusterLock;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.LocalService;
import io.lograft.cli.local.NodeProcess;
import io.lograft.cli.local.PrometheusSetup;
import io.lograft.cli.local.Service;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Finds the local cluster's SQL server, and starts it on demand for this user alone. */
final class LocalServer {
    private static final Duration LOCK_LIMIT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(250);

    private LocalServer() {}

    static String url() throws IOException, CommandFailure {
        Optional<LocalCluster> cluster = LocalCluster.current()
                .filter(local -> local.nodes().stream()
                        .anyMatch(node -> NodeProcess.of(node).isPresent()));
        if (cluster.isEmpty()) {
            return "127.0.0.1:" + SqlServer.DEFAULT_PORT;
        }
        LocalService server = new LocalService(cluster.get(), Service.SQL);
        long startedNs = System.nanoTime();
        while (!server.isHealthy()) {
            // Another command may be starting it.
            Optional<ClusterLock> lock = ClusterLock.tryTake(cluster.get().directory());
            if (lock.isPresent()) {
                start(server, lock.get());
                break;
            }
            if (System.nanoTime() - startedNs > LOCK_LIMIT.toNanos()) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "another lograft command has kept the local cluster busy for 3 minutes; try again when it is done");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return server.ownersUrl();
    }

    private static void start(LocalService server, ClusterLock lock) throws IOException, CommandFailure {
        try (lock) {
            Service.SQL.requireIn(Launcher.home());
            server.makePrivate();
            server.start(Launcher.script(), Terminal.standard()::say);
            new PrometheusSetup(server.cluster()).write(Launcher.home());
        }
    }
}
