package io.lograft.torture.scenario.soak;

import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.ClusterSecurity;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.scenario.harness.Bench;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A secure cluster of one node, which mirrors topics and schemas of the tested one with the load's login. Used by one thread. */
final class Standby implements AutoCloseable {
    private static final String LINK = "primary";
    private static final long LIMIT_MS = 180_000;

    private final Bench bench;
    private final LocalCluster cluster;

    Standby(Bench bench, NodeCommand command) throws IOException {
        this.bench = bench;
        this.cluster = new LocalCluster(
                bench.directory().resolve("standby"), 1, bench.settings().basePort(), command, Map.of(), bench.await());
    }

    LocalCluster cluster() {
        return cluster;
    }

    void start(List<String> topics) throws Exception {
        cluster.secure();
        cluster.start();
        LocalCluster source = bench.cluster();
        String user = ClusterSecurity.LOAD_USER;
        source.commandLine()
                .run(List.of("acl", "grant", "--user", user, "--topic", "*", "--operation", "read,describe-configs"));
        source.commandLine()
                .run(List.of("acl", "grant", "--user", user, "--group", "*", "--cluster", "--operation", "describe"));
        Map<String, String> login = new HashMap<>(source.load().login());
        login.put("schema.registry.url", "https://" + source.node(1).addresses().http());
        login.put("basic.auth.user.info", user + ":" + source.security().loadPassword());
        login.put("schema.registry.ssl.truststore.type", "PEM");
        login.put(
                "schema.registry.ssl.truststore.location",
                source.security().keys().caFile().toString());
        Path config = new ClientAccess(source.bootstrapServers(), login)
                .write(bench.directory().resolve("source.properties"));
        cluster.awaitReady();
        cluster.commandLine()
                .run(List.of(
                        "link",
                        "create",
                        LINK,
                        "--from",
                        source.bootstrapServers(),
                        "--source-config",
                        config.toString(),
                        "--topics",
                        String.join("|", topics),
                        "--schemas"));
    }

    /** Waits until the link has all that the source had at some time after this call. */
    void awaitCaughtUp(int topics) throws NotInTimeException {
        long sinceMs = bench.nowMs();
        bench.await().until("the link catches up", LIMIT_MS, () -> {
            bench.await().pass(500);
            double waitedSeconds = (bench.nowMs() - sinceMs) / 1_000.0;
            Map<String, Double> lags = cluster.node(1).series("lograft_link_lag_seconds");
            return lags.size() == topics && lags.values().stream().allMatch(lag -> lag < waitedSeconds)
                    ? null
                    : "its lags in seconds are " + lags;
        });
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
