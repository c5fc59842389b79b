package io.lograft.cli.local;

import io.lograft.cli.credentials.CertificateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** What Prometheus needs to watch a local cluster: a configuration in the cluster's directory, and a place for its data. */
public final class PrometheusSetup {
    private static final String FILE = "prometheus.yml";
    private static final String DATA = "prometheus";

    private final LocalCluster cluster;

    public PrometheusSetup(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Writes the configuration, over the one that is there.
     *
     * @param home the distribution, which has the alert rules
     */
    public void write(Path home) throws IOException {
        Files.writeString(file(), configuration(home.resolve("monitoring").resolve("alerts.yml")));
    }

    private String configuration(Path rules) {
        List<String> targets = cluster.nodes().stream()
                .map(node -> quoted(node.httpAddress().toString()))
                .toList();
        return String.join(
                "\n",
                "# Written by lograft up, each time: watches the nodes of this cluster.",
                "global:",
                "  scrape_interval: 5s",
                "  evaluation_interval: 5s",
                "rule_files:",
                "  - " + quoted(rules.toString()),
                "scrape_configs:",
                "  - job_name: lograft" + tls(),
                "    static_configs:",
                "      - targets: " + targets.stream().collect(Collectors.joining(", ", "[", "]")),
                LocalService.enabled(cluster).stream().map(this::job).collect(Collectors.joining()));
    }

    private String tls() {
        if (!cluster.isSecure()) {
            return "";
        }
        CertificateDirectory certificates = cluster.security().certificates();
        String admin =
                quoted(certificates.clientFile(CertificateDirectory.ADMIN).toString());
        return "\n    scheme: https\n    tls_config:\n      ca_file: "
                + quoted(certificates.caFile().toString()) + "\n      cert_file: " + admin + "\n      key_file: "
                + admin;
    }

    private String job(LocalService local) {
        // A service cannot pass a client certificate on to the cluster.
        String login = cluster.isSecure()
                ? tls() + "\n    basic_auth:\n      username: " + CertificateDirectory.ADMIN + "\n      password_file: "
                        + quoted(cluster.security().passwordFile().toString())
                : "";
        if (local.isPrivate()) {
            login = "\n    basic_auth:\n      username: " + LocalService.OWNER + "\n      password_file: "
                    + quoted(local.passwordFile().toString());
        }
        return "  - job_name: lograft-" + local.service() + login + "\n    static_configs:\n      - targets: ["
                + quoted(local.address().toString()) + "]\n";
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** The command that starts Prometheus with it. */
    public String command() {
        return "prometheus --config.file=" + file() + " --storage.tsdb.path="
                + cluster.directory().resolve(DATA);
    }

    private Path file() {
        return cluster.directory().resolve(FILE);
    }

    /** Deletes both. Prometheus must be stopped. */
    void wipe() throws IOException {
        Files.deleteIfExists(file());
        LocalCluster.deleteTree(cluster.directory().resolve(DATA));
    }
}
