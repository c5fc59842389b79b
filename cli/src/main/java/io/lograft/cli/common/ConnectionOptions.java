package io.lograft.cli.common;

import io.lograft.base.Address;
import io.lograft.cli.completion.ProfileNames;
import io.lograft.security.ClientSecurity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Which cluster a command talks to, and how it logs in; {@link Target#resolve} supplies the defaults. */
public final class ConnectionOptions {
    @Option(
            names = {"-b", "--bootstrap-server"},
            paramLabel = "HOST:PORT,...",
            description =
                    "Bootstrap servers. Default, in order: --profile, --command-config, $LOGRAFT_BOOTSTRAP_SERVER, "
                            + "the profile $LOGRAFT_PROFILE, the cluster started by `lograft up`, localhost:9092.")
    private String servers;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            completionCandidates = ProfileNames.class,
            description = "Connection profile to use; see `lograft profile --help`.")
    private String profile;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "Kafka client properties with the TLS and login settings. Default, in order: the profile's, "
                    + "$LOGRAFT_COMMAND_CONFIG, those of `lograft up --secure` if no server is named.")
    private Path commandConfig;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    private Target target;

    /** Resolved once, since the file may be a pipe. */
    public Target resolved() throws IOException {
        if (target == null) {
            try {
                target = Target.resolve(
                        servers, profile, commandConfig == null ? null : CommandConfig.read(commandConfig));
            } catch (IllegalArgumentException invalid) {
                throw new ParameterException(command.commandLine(), invalid.getMessage());
            }
        }
        return target;
    }

    public List<Address> addresses() throws IOException {
        return resolved().addresses();
    }

    /** Kafka's security properties for {@link #addresses}, and for no other servers; empty for plaintext. */
    public Map<String, String> securityProperties() throws IOException {
        return resolved().config().securityProperties();
    }

    public ClientSecurity security() throws IOException {
        return resolved().config().security();
    }

    /** Sets a service's {@code bootstrap.servers} and, after the prefix, its security properties. Only flags override its own. */
    public void applyTo(Map<String, String> settings, String prefix) throws IOException {
        CommandConfig config;
        if (!settings.containsKey("bootstrap.servers")
                || servers != null
                || profile != null
                || (commandConfig != null && CommandConfig.read(commandConfig).servers() != null)) {
            settings.put(
                    "bootstrap.servers",
                    addresses().stream().map(Address::toString).collect(Collectors.joining(",")));
            config = resolved().config();
        } else {
            config = commandConfig == null ? CommandConfig.NONE : CommandConfig.read(commandConfig);
        }
        if (commandConfig != null || profile != null || !settings.containsKey(prefix + "security.protocol")) {
            if (!config.securityProperties().isEmpty()) {
                settings.keySet()
                        .removeIf(name -> name.startsWith(prefix + "sasl.") || name.startsWith(prefix + "ssl.key"));
            }
            config.securityProperties().forEach((name, value) -> settings.put(prefix + name, value));
        }
    }

    /** The addresses of a comma-separated list; IllegalArgumentException if it names none, or one is malformed. */
    public static List<Address> addresses(String list) {
        List<Address> addresses = new ArrayList<>();
        for (String text : list.split(",")) {
            if (!text.isBlank()) {
                addresses.add(Address.parse(text.strip()));
            }
        }
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("'" + list + "' names no address");
        }
        return addresses;
    }
}
