package io.lograft.torture.scenario.operation;

import io.lograft.security.tls.TlsMode;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.testkit.tls.ClientAccess;
import io.lograft.torture.cluster.NodeView;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Takes a plaintext cluster under load to TLS with ACLs, in three rolling restarts. */
@NullMarked
public final class RollingTls implements Drill {
    private static final long SERVICE_LIMIT_MS = 60_000;

    @Override
    public String name() {
        return "rolling-tls";
    }

    @Override
    public String summary() {
        return "from plaintext to TLS with ACLs in three rolling restarts (tls.mode=accept, dial, require): no send fails,"
                + " plaintext is refused afterwards";
    }

    @Override
    public String obstacleToSecure() {
        return "it starts in plaintext";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        roll(bench, report, TlsMode.ACCEPT);
        bench.cluster().security().moveClientsToTls();
        bench.admitLoad();
        // The load moves after the next roll, when every node is certain to know its user.
        roll(bench, report, TlsMode.DIAL);
        bench.reconnect();
        roll(bench, report, TlsMode.REQUIRE);
        bench.awaitService(bench.nowNs(), SERVICE_LIMIT_MS);
        report.atMost("sends that failed", bench.workload().failed(), 0);
        plaintextMustBeRefused(bench, report);
    }

    private static void roll(Bench bench, Report report, TlsMode mode) throws Exception {
        bench.cluster().configureTls(mode);
        CleanRestart restart = new CleanRestart(bench, report, 0);
        for (NodeProcess node : bench.cluster().nodes()) {
            restart.perform(
                    mode.name().toLowerCase(Locale.ROOT) + ": restart",
                    node.id(),
                    bench.settings().command());
        }
    }

    private static void plaintextMustBeRefused(Bench bench, Report report) {
        try (NodeView plaintext = new NodeView(
                bench.clock(), ClientAccess.plaintext(bench.cluster().bootstrapServers()))) {
            for (NodeProcess node : bench.cluster().nodes()) {
                try {
                    plaintext.describe(node);
                    report.violated("node " + node.id() + " answers plaintext calls under tls.mode=require");
                } catch (IOException refused) {
                    report.count("nodes that refuse plaintext");
                }
            }
        }
    }
}
