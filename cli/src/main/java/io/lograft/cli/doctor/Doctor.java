package io.lograft.cli.doctor;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.base.Address;
import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.HttpPortOption;
import io.lograft.cli.common.NodeClasses;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Json;
import io.lograft.client.ClusterDescription;
import io.lograft.diagnostics.health.TierCheck;
import io.lograft.proto.v1.AccessReason;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.CheckAccessRequest;
import io.lograft.proto.v1.CheckAccessResponse;
import io.lograft.security.ClientSecurity;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft doctor}. */
@Command(
        name = "doctor",
        description = {
            "Check advertised addresses, host names, certificates, the login, clocks, versions, limits, disks and tiered storage, and suggest fixes.",
            "With --config, checks this machine and the file before the node starts: options, ports, host"
                    + " names, the certificate, disks and fsync latency.",
            "Exits with 1 if a check fails."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft doctor",
            "  lograft doctor -b a.example.org:9092 --output json",
            "  lograft doctor --config node.properties"
        })
public final class Doctor implements Callable<Integer> {
    private static final Duration STORE_CHECK_LIMIT = Duration.ofSeconds(5);

    private final Clock clock = new SystemClock();

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Option(names = "--config", paramLabel = "FILE", description = "The node configuration file to check.")
    private Path config;

    @Mixin
    private HttpPortOption http;

    @Override
    public Integer call() throws Exception {
        List<Finding> findings = config == null ? cluster() : machine();
        Verdict worst =
                findings.stream().map(Finding::verdict).max(Verdict::compareTo).orElse(Verdict.PASS);
        if (output.json()) {
            Json.print(System.out, json -> write(json, worst, findings));
        } else {
            findings.forEach(finding -> print(System.out, finding));
        }
        return worst == Verdict.FAIL ? ExitCode.FAILED : ExitCode.DONE;
    }

    private List<Finding> machine() throws IOException {
        try {
            return new MachineChecks(clock, NodeClasses.preview(config)).all();
        } catch (IOException | RuntimeException failure) {
            throw failure;
        } catch (Exception mistakes) {
            return mistakes.getMessage()
                    .lines()
                    .map(mistake -> new Finding("options", Verdict.FAIL, mistake, "correct " + config))
                    .toList();
        }
    }

    private List<Finding> cluster() throws IOException {
        List<Finding> findings = new ArrayList<>();
        try {
            checkCluster(findings);
        } catch (LograftException | CompletionException refused) {
            String found = (refused instanceof CompletionException ? refused.getCause() : refused).getMessage();
            findings.add(
                    switch (Connection.refusal(refused).orElse(ErrorCode.UNREACHABLE)) {
                        case INVALID_CONFIG -> Finding.fail("command config", found, "correct the file");
                        case UNAUTHENTICATED, THROTTLED ->
                            Finding.fail(
                                    "login",
                                    found,
                                    "give the cluster's CA and valid credentials in --command-config FILE");
                        default ->
                            Finding.fail(
                                    "cluster",
                                    found,
                                    "start a node, or name a running one with -b HOST:PORT; lograft doctor --config FILE checks a"
                                            + " node that does not start");
                    });
        }
        return findings;
    }

    private void checkCluster(List<Finding> findings) throws IOException {
        List<Address> addresses = target.addresses();
        ClientSecurity security = target.security();
        ClusterChecks checks = new ClusterChecks(clock, security);
        findings.addAll(checks.bootstrap(addresses));
        try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
            if (security.tls() != null) {
                findings.add(login(connection));
            }
            ClusterDescription cluster = connection.admin().describeCluster().join();
            findings.addAll(checks.brokers(cluster.brokers(), addresses, http::of));
            TierCheck.statuses(connection.admin(), cluster, STORE_CHECK_LIMIT)
                    .join()
                    .forEach((broker, status) -> {
                        String check = "node " + broker + " tiered storage";
                        Optional<String> problem = TierCheck.problem(status);
                        if (problem.isPresent()) {
                            findings.add(Finding.fail(
                                    check,
                                    problem.get(),
                                    "the broker tries again by itself; restart it after changing an option"));
                        } else if (!status.getUrl().isEmpty()) {
                            findings.add(Finding.pass(check, status.getUrl()));
                        }
                    });
        }
    }

    private static Finding login(Connection connection) {
        CheckAccessResponse access = connection
                .admin()
                .security()
                .checkAccess(CheckAccessRequest.newBuilder()
                        .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_CLUSTER)
                        .setOperation(AclOperation.ACL_OPERATION_DESCRIBE)
                        .build())
                .join();
        return access.getReason() == AccessReason.ACCESS_REASON_ACLS_DISABLED
                ? Finding.warn(
                        "login",
                        access.getPrincipal() + ", but ACLs are not enforced",
                        "set acl.enable=true on all nodes")
                : Finding.pass("login", access.getPrincipal());
    }

    private static void print(PrintStream out, Finding finding) {
        out.println(finding.verdict() + "  " + finding.check() + ": " + finding.found());
        if (!finding.fix().isEmpty()) {
            out.println("      " + finding.fix());
        }
    }

    static void write(JsonGenerator json, Verdict worst, List<Finding> findings) throws IOException {
        json.writeStartObject();
        json.writeStringField("verdict", worst.name());
        json.writeArrayFieldStart("checks");
        for (Finding finding : findings) {
            json.writeStartObject();
            json.writeStringField("check", finding.check());
            json.writeStringField("verdict", finding.verdict().name());
            json.writeStringField("found", finding.found());
            json.writeStringField("fix", finding.fix());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
