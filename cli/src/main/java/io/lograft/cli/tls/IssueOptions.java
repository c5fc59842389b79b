package io.lograft.cli.tls;

import io.lograft.base.text.Values;
import io.lograft.cli.credentials.CertificateDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.bouncycastle.util.IPAddress;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that {@code tls init} and {@code tls issue} share. */
final class IssueOptions {
    private static final int HOST_LENGTH_MAX = 250;
    private static final Pattern HOST_NAME = Pattern.compile("(?![\\d.]+$)\\w[\\w-]{0,62}(\\.\\w[\\w-]{0,62})*");

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory of the CA and its certificates. Default: tls.")
    private Path directory = Path.of("tls");

    @Option(
            names = "--alt-name",
            split = ",",
            paramLabel = "HOST",
            description = "Further host names, IP addresses or wildcards (*.example.org) for each node certificate.")
    private List<String> altNames = new ArrayList<>();

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "Validity of node and client certificates, at most that of the CA (ten years). Default: 365.")
    private int days = 365;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    CertificateDirectory directory() {
        return new CertificateDirectory(directory.toAbsolutePath().normalize());
    }

    Duration validity() {
        if (days < 1) {
            throw usage("--days must be 1 or more, got " + days);
        }
        return Duration.ofDays(days);
    }

    List<String> altNames() {
        return altNames.stream()
                .map(Values::strip)
                .map(name -> name.startsWith("*.") ? "*." + host(name.substring(2)) : host(name))
                .toList();
    }

    /** The host in lower case, if it is a DNS name or an IP address. */
    String host(String text) {
        String host = Values.keyword(text).replaceFirst("^\\[(.*)]$", "$1");
        if (host.length() > HOST_LENGTH_MAX
                || !(IPAddress.isValid(host) || HOST_NAME.matcher(host).matches())) {
            throw usage(Values.shown(text)
                    + " is not a host name or an IP address; give one such as a.example.org, without a scheme or port");
        }
        return host;
    }

    ParameterException usage(String message) {
        return new ParameterException(command.commandLine(), message);
    }
}
