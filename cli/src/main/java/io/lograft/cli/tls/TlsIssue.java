package io.lograft.cli.tls;

import io.lograft.base.text.Values;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.credentials.CertificateDirectory;
import io.lograft.cli.output.Json;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.security.tls.Certificates;
import io.lograft.security.tls.KeyFile;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft tls issue}. */
@Command(
        name = "issue",
        description = {
            "Issue or renew a node, service or client certificate from the CA of `lograft tls init`.",
            "A renewed certificate has a new key and keeps its host names; the old one stays valid until it expires. "
                    + "A running node loads its replaced file within seconds."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft tls issue --node a.example.org", "  lograft tls issue --user prometheus --days 90"})
public final class TlsIssue implements Callable<Integer> {
    @Option(names = "--node", paramLabel = "HOST", description = "Write nodes/HOST.pem.")
    private @Nullable String node;

    @Option(
            names = "--service",
            paramLabel = "HOST",
            description = "Write services/HOST.pem, for a Connect worker or a SQL server.")
    private @Nullable String service;

    @Option(
            names = "--user",
            paramLabel = "NAME",
            description = "Write clients/NAME.pem, and NAME.properties for --command-config.")
    private @Nullable String user;

    @Mixin
    private IssueOptions options;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException {
        if (Stream.of(node, service, user).filter(Objects::nonNull).count() != 1) {
            throw options.usage("give one of --node HOST, --service HOST and --user NAME");
        }
        if (node != null) {
            issueNode(options.host(node), options.directory(), options.validity());
        } else if (service != null) {
            issueService(options.host(service), options.directory(), options.validity());
        } else if (user != null) {
            issueClient(user, options.directory(), options.validity());
        }
        return ExitCode.DONE;
    }

    private void issueNode(String host, CertificateDirectory directory, Duration validity) throws IOException {
        Set<String> hosts = new LinkedHashSet<>(
                directory.nodeCertificate(host).map(Certificates::hosts).orElse(List.of(host)));
        hosts.addAll(options.altNames());
        CertificateAuthority ca = directory.loadCa();
        Path file = directory.nodeFile(host);
        if (announce(file, String.join(", ", hosts))) {
            report(directory.issueNode(ca, host, hosts, validity), file, null);
        }
    }

    private void issueService(String host, CertificateDirectory directory, Duration validity) throws IOException {
        Path file = directory.serviceFile(host);
        Set<String> hosts = new LinkedHashSet<>(
                Files.exists(file)
                        ? Certificates.hosts(KeyFile.of(file).certificates().get(0))
                        : List.of(host));
        hosts.addAll(options.altNames());
        CertificateAuthority ca = directory.loadCa();
        if (announce(file, String.join(", ", hosts))) {
            report(directory.issueService(ca, host, hosts, validity), file, null);
        }
    }

    private void issueClient(String name, CertificateDirectory directory, Duration validity) throws IOException {
        if (!name.matches("\\w[\\w.@+-]{0,63}")) {
            throw options.usage(
                    "--user " + Values.shown(name)
                            + " cannot name a certificate; use up to 64 of a-z A-Z 0-9 . _ @ + -, starting with a letter or digit");
        }
        if (!options.altNames().isEmpty()) {
            throw options.usage("--alt-name applies to --node and --service only; leave it out");
        }
        CertificateAuthority ca = directory.loadCa();
        Path file = directory.clientFile(name);
        Path config = directory.clientConfig(name);
        if (Files.exists(config) && Files.notExists(file)) {
            throw new IOException(config + " exists, and is not from this command; move it away first");
        }
        if (announce(file, "the user " + name)) {
            report(directory.issueClient(ca, name, validity), file, config);
        }
    }

    /** Returns whether to continue. */
    private boolean announce(Path file, String subject) {
        boolean exists = Files.exists(file);
        String what = " the certificate for " + subject;
        Terminal.standard()
                .say(dryRun.outcome((exists ? "renewing" : "issuing") + what, (exists ? "renew" : "issue") + what));
        return !dryRun.isSet();
    }

    private void report(X509Certificate certificate, Path file, @Nullable Path config) throws IOException {
        String expires = Certificates.expiry(certificate).toString();
        if (!output.json()) {
            Terminal.standard()
                    .say("wrote " + file + (config == null ? "" : " and " + config) + "; valid until " + expires);
            return;
        }
        Json.print(System.out, json -> {
            json.writeStartObject();
            json.writeStringField("certificateFile", file.toString());
            if (config != null) {
                json.writeStringField("commandConfig", config.toString());
            }
            json.writeStringField("expires", expires);
            json.writeEndObject();
        });
    }
}
