package io.lograft.cli.cluster;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.common.WatchOption;
import io.lograft.cli.output.Json;
import io.lograft.client.Admin;
import io.lograft.client.ClusterDescription;
import io.lograft.client.TopicDescription;
import io.lograft.diagnostics.health.Finding;
import io.lograft.diagnostics.health.Health;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft cluster health}. */
@Command(
        name = "health",
        description = {
            "Report whether the cluster is healthy, degraded, critical or unknown, with causes and next steps.",
            "Exits with 0 if healthy, 1 if not, 3 if no node responds. Hints do not affect the result."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft cluster health",
            "  lograft cluster health --watch",
            "  lograft cluster health --for-restart",
            "  lograft cluster health --output json"
        })
public final class ClusterHealth implements Callable<Integer> {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Mixin
    private WatchOption watch;

    @Option(
            names = "--for-restart",
            description = "Exit with 0 if it is safe to restart one node, even if a feature has a problem.")
    private boolean forRestart;

    private boolean passed;

    @Override
    public Integer call() throws Exception {
        try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
            Admin admin = connection.admin();
            watch.print(out -> {
                ClusterDescription cluster = connection.describeWithQuorum();
                List<TopicDescription> topics = admin.describeTopics().join();
                Health health = Health.check(admin, cluster, topics, new SystemClock().wallMs(), CHECK_TIMEOUT)
                        .join();
                passed = forRestart ? health.isSafeToRestart() : health.isHealthy();
                print(out, health);
            });
        }
        return passed ? ExitCode.DONE : ExitCode.FAILED;
    }

    private void print(PrintStream out, Health health) throws IOException {
        if (output.json()) {
            Json.print(out, json -> write(json, health));
            return;
        }
        out.println(health.verdict());
        for (Finding finding : health.findings()) {
            out.println(word(finding) + ": " + Terminal.printable(finding.what()));
            out.println("  next: " + finding.next());
        }
        if (!health.isHealthy()) {
            out.println(
                    health.isSafeToRestart() ? "It is safe to restart a node." : "It is not safe to restart a node.");
        }
    }

    private static void write(JsonGenerator json, Health health) throws IOException {
        json.writeStartObject();
        json.writeStringField("verdict", health.verdict());
        json.writeBooleanField("safeToRestart", health.isSafeToRestart());
        json.writeArrayFieldStart("findings");
        for (Finding finding : health.findings()) {
            json.writeStartObject();
            json.writeStringField("severity", word(finding));
            json.writeStringField("kind", finding.kind());
            json.writeStringField("what", finding.what());
            json.writeStringField("next", finding.next());
            json.writeBooleanField("blocksRestart", finding.blocksRestart());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static String word(Finding finding) {
        return finding.severity().name().toLowerCase(Locale.ROOT);
    }
}
