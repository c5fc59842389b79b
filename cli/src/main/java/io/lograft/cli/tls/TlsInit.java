package io.lograft.cli.tls;

import static io.lograft.cli.credentials.CertificateDirectory.ADMIN;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.Launcher;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.credentials.CertificateDirectory;
import io.lograft.cli.output.Json;
import io.lograft.security.tls.CertificateAuthority;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft tls init}. */
@Command(
        name = "init",
        description = {
            "Create a CA, a certificate for each node, and one for the user admin.",
            "Prints the options to add to each node. An existing CA is never replaced."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft tls init a.example.org b.example.org c.example.org",
            "  lograft tls init --hosts 10.0.0.1,10.0.0.2,10.0.0.3 --alt-name lograft.example.org --dir prod-tls"
        })
public final class TlsInit implements Callable<Integer> {
    @Parameters(
            paramLabel = "HOST",
            split = ",",
            description = "The nodes, as named in advertised.host and quorum.voters.")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--hosts", split = ",", paramLabel = "HOST", description = "The same as the arguments.")
    private List<String> listed = new ArrayList<>();

    @Mixin
    private IssueOptions options;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException {
        List<String> hosts = Stream.concat(arguments.stream(), listed.stream())
                .map(options::host)
                .distinct()
                .toList();
        if (hosts.isEmpty()) {
            throw options.usage(
                    "no host is given; name each node, as in: lograft tls init a.example.org b.example.org");
        }
        List<String> altNames = options.altNames();
        Duration validity = options.validity();
        CertificateDirectory directory = options.directory();
        directory.requireNoCa();
        String what =
                "a CA and certificates for " + String.join(", ", hosts) + " and the user admin in " + directory.path();
        if (dryRun.isSet()) {
            Terminal.standard().say(dryRun.outcome("", "create " + what));
            return ExitCode.DONE;
        }
        CertificateAuthority ca = directory.createCa();
        for (String host : hosts) {
            directory.issueNode(
                    ca, host, Stream.concat(Stream.of(host), altNames.stream()).toList(), validity);
        }
        directory.issueClient(ca, ADMIN, validity);
        Terminal.standard().say("created " + what);
        if (output.json()) {
            Json.print(System.out, json -> write(json, directory, hosts));
        } else {
            print(directory, hosts);
        }
        return ExitCode.DONE;
    }

    private static void print(CertificateDirectory directory, List<String> hosts) {
        System.out.println("Copy ca.pem and each node's own file to that node, and add these options to it:");
        for (String host : hosts) {
            System.out.println("\n# " + host);
            System.out.println("tls.certificate=" + optionValue(directory.nodeFile(host)));
            System.out.println("tls.ca=" + optionValue(directory.caFile()));
            System.out.println("super.users=" + ADMIN);
        }
        System.out.println(
                "\nKeep " + directory.caKeyFile() + " off the nodes: it can issue a certificate for any user.");
        System.out.println("Once the nodes run:");
        System.out.println("  " + Launcher.command() + " cluster health -b "
                + (hosts.get(0).contains(":") ? "[" + hosts.get(0) + "]" : hosts.get(0)) + ":9092 --command-config "
                + directory.clientConfig(ADMIN));
    }

    /** Windows accepts forward slashes, which need no escaping. */
    private static String optionValue(Path file) {
        return file.toString().replace('\\', '/');
    }

    private static void write(JsonGenerator json, CertificateDirectory directory, List<String> hosts)
            throws IOException {
        json.writeStartObject();
        json.writeStringField("caFile", directory.caFile().toString());
        json.writeStringField("adminConfig", directory.clientConfig(ADMIN).toString());
        json.writeArrayFieldStart("nodes");
        for (String host : hosts) {
            json.writeStartObject();
            json.writeStringField("host", host);
            json.writeStringField("certificateFile", directory.nodeFile(host).toString());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
