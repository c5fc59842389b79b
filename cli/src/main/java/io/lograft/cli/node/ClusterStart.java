package io.lograft.cli.node;

import io.lograft.base.Clock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.Target;
import io.lograft.cli.credentials.CertificateDirectory;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.LocalNode;
import io.lograft.cli.local.NodeStarter;
import io.lograft.cli.local.PartitionWait;
import io.lograft.cli.output.Durations;
import io.lograft.client.Admin;
import io.lograft.client.ClusterDescription;
import io.lograft.client.SecurityAdmin;
import io.lograft.diagnostics.health.TierCheck;
import io.lograft.proto.v1.RemoteStorageStatus;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Brings a whole local cluster up: processes first, then its partitions. */
final class ClusterStart {
    private static final long NODES_LIMIT_MS = 120_000;
    private static final long PARTITIONS_LIMIT_MS = 120_000;
    private static final Duration STORE_LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Clock clock;
    private final Terminal terminal;
    private final Path launcher;

    ClusterStart(Path launcher, Clock clock, Terminal terminal) {
        this.clock = clock;
        this.terminal = terminal;
        this.launcher = launcher;
    }

    /** Records the cluster, makes it current, starts what is stopped, and waits for nodes and partitions. */
    void bringUp(LocalCluster cluster) throws IOException {
        List<LocalNode> stopped = NodeStarter.stopped(cluster.nodes());
        NodeStarter.refuseTakenPorts(stopped);
        if (!cluster.isRecorded()) {
            cluster.record();
        }
        if (!stopped.isEmpty()) {
            terminal.say("starting " + nodes(stopped.size()) + " in " + cluster.directory() + " ...");
        }
        long started = clock.monotonicMs();
        int count =
                new NodeStarter(cluster, launcher, clock).bringUp(cluster.nodes(), NODES_LIMIT_MS, terminal::progress);
        cluster.makeCurrent();
        terminal.progress("nodes are ready; waiting for the partitions' leaders and replicas");
        try (Connection connection = Connection.open(Target.byCertificate(cluster), terminal)) {
            new PartitionWait(connection.admin(), clock, terminal::progress).awaitMinIsr(PARTITIONS_LIMIT_MS);
            awaitStoreChecks(connection.admin());
            if (cluster.isSecure()) {
                createAdmin(connection.admin().security(), cluster);
            }
        }
        terminal.say(describe(cluster, count, clock.monotonicMs() - started));
    }

    /** Until then a tiered topic would be refused. */
    private void awaitStoreChecks(Admin admin) {
        long deadlineMs = clock.monotonicMs() + STORE_LIMIT.toMillis();
        ClusterDescription described = admin.describeCluster().join();
        Map<Integer, RemoteStorageStatus> statuses =
                TierCheck.statuses(admin, described, STORE_LIMIT).join();
        while (statuses.values().stream().anyMatch(RemoteStorageStatus::getChecking)
                && clock.monotonicMs() < deadlineMs) {
            terminal.progress("checking tiered storage");
            LockSupport.parkNanos(POLL.toNanos());
            statuses = TierCheck.statuses(admin, described, STORE_LIMIT).join();
        }
        statuses.forEach((broker, status) -> {
            if (!status.getProblem().isEmpty()) {
                terminal.say("warning: node " + broker + ": " + status.getProblem());
            }
        });
    }

    private static void createAdmin(SecurityAdmin security, LocalCluster cluster) throws IOException {
        if (security.listUsers().join().stream()
                .noneMatch(user -> user.getName().equals(CertificateDirectory.ADMIN))) {
            security.createUser(CertificateDirectory.ADMIN, cluster.security().adminPassword())
                    .join();
        }
    }

    private static String describe(LocalCluster cluster, int count, long tookMs) {
        int size = cluster.nodes().size();
        String which = count == 0 ? "ready (all ran already)" : "ready after " + Durations.seconds(tookMs);
        return nodes(size) + (size == 1 ? " is " : " are ") + which + ": " + cluster.bootstrapServer();
    }

    private static String nodes(int count) {
        return count + (count == 1 ? " node" : " nodes");
    }
}
