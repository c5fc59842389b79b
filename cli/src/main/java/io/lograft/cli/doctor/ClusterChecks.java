package io.lograft.cli.doctor;

import io.lograft.base.Address;
import io.lograft.base.Clock;
import io.lograft.base.LograftException;
import io.lograft.base.Version;
import io.lograft.base.real.AddressProbe;
import io.lograft.cli.local.NodePage;
import io.lograft.client.BrokerDescription;
import io.lograft.security.ClientSecurity;
import io.lograft.security.tls.TlsErrors;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The nodes of a cluster that runs, seen from here. */
public final class ClusterChecks {
    private static final int PAGE_BYTES_MAX = 4 << 10;
    private static final int METRICS_BYTES_MAX = 8 << 20;
    private static final int PAGE_MS = 5_000;
    private static final long SKEW_MS_MAX = 1_000;
    private static final int RESOLVE_MS = 1_000;

    private final Clock clock;
    private final ClientSecurity security;
    private final List<Finding> findings = new ArrayList<>();

    public ClusterChecks(Clock clock, ClientSecurity security) {
        this.security = security;
        this.clock = clock;
    }

    /** Whether the nodes answer that are asked first. */
    public List<Finding> bootstrap(List<Address> addresses) {
        return addresses.stream().map(AddressCheck::bootstrap).toList();
    }

    /**
     * Where clients are sent, and what each node says of itself.
     *
     * @param asked by which addresses the cluster was reached
     * @param http where a broker's node answers over HTTP
     */
    public List<Finding> brokers(
            List<BrokerDescription> brokers, List<Address> asked, Function<BrokerDescription, Address> http) {
        boolean fromAfar = asked.stream()
                .noneMatch(address -> AddressProbe.of(address, RESOLVE_MS).isLoopback());
        TlsChecks tls =
                security.tls() == null ? null : new TlsChecks(security.tls(), Instant.ofEpochMilli(clock.wallMs()));
        for (BrokerDescription broker : brokers) {
            String node = "node " + broker.id();
            if (broker.fenced()) {
                findings.add(Finding.fail(
                        node, "is out of service", "start it or check its log; see also lograft cluster health"));
                continue;
            }
            findings.add(AddressCheck.advertised(node + " address", broker.address(), fromAfar));
            if (tls != null) {
                findings.add(tls.node(node + " certificate", broker.address()));
            }
            about(node, http.apply(broker));
        }
        if (tls != null) {
            findings.addAll(tls.clientAndCas());
        }
        return findings;
    }

    private void about(String node, Address http) {
        try {
            long askedMs = clock.wallMs();
            NodePage page = NodePage.get(http, security, "/about", PAGE_BYTES_MAX, PAGE_MS);
            long middleMs = (askedMs + clock.wallMs()) / 2;
            Map<String, String> about = lines(page);
            if (!about.containsKey("clock.ms")) {
                throw new IOException("/about has no clock; is that a node of Lograft?");
            }
            findings.add(version(node + " version", about));
            findings.add(clock(node + " clock", Long.parseLong(about.get("clock.ms")) - middleMs));
            if (about.containsKey("files.max")) {
                findings.add(Limits.files(node + " files", Long.parseLong(about.get("files.max"))));
            }
            findings.addAll(DiskFigures.judged(
                    node,
                    NodePage.get(http, security, "/metrics", METRICS_BYTES_MAX, PAGE_MS)
                            .textIfOk()));
        } catch (IOException | NumberFormatException | LograftException unknown) {
            findings.add(Finding.warn(
                    node + " http",
                    http + " returned no information ("
                            + TlsErrors.explain(unknown).orElse(unknown.getMessage())
                            + "), so version, clock, limits and disks are unknown",
                    "run this on the node's machine, or name its HTTP port: --http-port"
                            + (security.tls() == null ? "" : "; the user needs describe on the cluster")));
        }
    }

    private static Finding version(String check, Map<String, String> about) {
        String found = "Lograft " + about.get("version") + ", Java " + about.get("java");
        return Version.current().equals(about.get("version"))
                ? Finding.pass(check, found)
                : Finding.warn(
                        check,
                        found + "; this command is " + Version.current(),
                        "bring all nodes and this command to the same version, one after the other");
    }

    static Finding clock(String check, long aheadMs) {
        String found = Math.abs(aheadMs) + " ms " + (aheadMs < 0 ? "behind" : "ahead of") + " this machine";
        return Math.abs(aheadMs) <= SKEW_MS_MAX
                ? Finding.pass(check, found)
                : Finding.warn(
                        check,
                        found + "; time stamps and retention will be off by as much",
                        "synchronise the clocks, for example with chrony or systemd-timesyncd");
    }

    private static Map<String, String> lines(NodePage page) throws IOException {
        Map<String, String> lines = new HashMap<>();
        page.textIfOk().lines().filter(line -> line.indexOf('=') > 0).forEach(line -> {
            int equals = line.indexOf('=');
            lines.put(line.substring(0, equals), line.substring(equals + 1));
        });
        return lines;
    }
}
