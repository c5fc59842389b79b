package io.lograft.torture.scenario.operation;

import io.lograft.base.Address;
import io.lograft.testkit.cluster.NodeAddresses;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.testkit.tls.ClusterKeys;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.NullMarked;

/** Replaces the certificates of running nodes, then their CA, and checks each step with new connections to every port. */
@NullMarked
public final class CertificateRotation implements Drill {
    private static final long RELOAD_LIMIT_MS = 60_000;
    private static final String OLD_PROBE = "old-probe";
    private static final String NEW_PROBE = "new-probe";

    /** In TLS 1.3 a client completes its handshake before the server has checked its certificate. */
    private static final List<String> PROTOCOL = List.of("TLSv1.2");

    @Override
    public String name() {
        return "certificate-rotation";
    }

    @Override
    public String summary() {
        return "new node certificates, then a new CA, then a restart: every port presents the new certificates and refuses"
                + " the old CA's, no send fails";
    }

    @Override
    public boolean alwaysSecure() {
        return true;
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        List<NodeProcess> nodes = bench.cluster().nodes();
        for (int round = 0; round < bench.settings().roundsOr(nodes.size()); round++) {
            new Rotation(bench, report).perform();
            new CleanRestart(bench, report, 0)
                    .perform(
                            "restart",
                            nodes.get(round % nodes.size()).id(),
                            bench.settings().command());
        }
        bench.awaitService(bench.nowNs(), RELOAD_LIMIT_MS);
        report.atMost("sends that failed", bench.workload().failed(), 0);
    }

    private interface Step {
        void take() throws Exception;
    }

    private interface PortCheck {
        boolean holds(NodeProcess node, Address port) throws IOException;
    }

    private record Rotation(Bench bench, Report report) {
        void perform() throws Exception {
            ClusterKeys keys = keys();
            keys.issueNode(OLD_PROBE, "localhost");
            step("new node certificates", this::reissueNodes);
            step("both CAs trusted", () -> {
                keys.replaceAuthority();
                keys.issueNode(NEW_PROBE, "localhost");
                awaitAllPorts("accept the new CA", (node, port) -> accepts(port, NEW_PROBE));
                if (bench.usesKafkaClient()) {
                    // Kafka's clients read their CA file only once.
                    bench.reconnect();
                }
            });
            step("certificates of the new CA", () -> {
                keys.issueClient(ClusterKeys.ADMIN);
                reissueNodes();
            });
            step("old CA removed", () -> {
                keys.trustOnlyCurrentAuthority();
                awaitAllPorts(
                        "refuse the old CA only",
                        (node, port) -> accepts(port, NEW_PROBE) && !accepts(port, OLD_PROBE));
            });
        }

        private ClusterKeys keys() {
            return bench.cluster().security().keys();
        }

        private void step(String kind, Step step) throws Exception {
            long fromNs = bench.nowNs();
            step.take();
            long tookMs = (bench.nowNs() - fromNs) / 1_000_000;
            bench.awaitService(bench.nowNs(), RELOAD_LIMIT_MS);
            Round round = new Round(kind, "all nodes", bench.gapMsSince(fromNs), tookMs);
            report.add(round);
            bench.progress(kind + " after " + tookMs + " ms: gap " + round.gapMs() + " ms");
        }

        private void reissueNodes() throws Exception {
            Map<NodeProcess, X509Certificate> issued = new HashMap<>();
            for (NodeProcess node : bench.cluster().nodes()) {
                issued.put(node, bench.cluster().security().issue(node));
            }
            awaitAllPorts(
                    "present the new certificate",
                    (node, port) ->
                            handshake(port, OLD_PROBE).getPeerCertificates()[0].equals(issued.get(node)));
        }

        private void awaitAllPorts(String what, PortCheck check) throws Exception {
            for (NodeProcess node : bench.cluster().nodes()) {
                NodeAddresses ports = node.addresses();
                for (Address port : List.of(ports.client(), ports.node(), ports.raft(), ports.http())) {
                    bench.await()
                            .until(
                                    port + " must " + what,
                                    RELOAD_LIMIT_MS,
                                    () -> check.holds(node, port) ? null : "it does not");
                }
            }
        }

        private boolean accepts(Address port, String probe) throws IOException {
            try {
                handshake(port, probe);
                return true;
            } catch (SSLHandshakeException refused) {
                return false;
            }
        }

        private SSLSession handshake(Address port, String probe) throws IOException {
            return keys().handshake(probe, port, PROTOCOL);
        }
    }
}
