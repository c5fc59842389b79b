package io.lograft.cli.user;

import io.lograft.base.Address;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.Target;
import io.lograft.cli.credentials.ClientConfigFile;
import io.lograft.client.SecurityAdmin;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft user create}. */
@Command(
        name = "create",
        description = {
            "Create a user with a password, for SCRAM, PLAIN and HTTP Basic logins.",
            "A new user has no permissions until you grant them with `lograft acl grant`."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft user create alice --save-config alice.properties",
            "  lograft user create billing --password-stdin < password.txt"
        })
public final class UserCreate implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(
            paramLabel = "NAME",
            converter = Users.NameConverter.class,
            description = "1 to 255 characters, without colons.")
    private String name;

    @Mixin
    private PasswordOption password;

    @Option(
            names = "--save-config",
            paramLabel = "FILE",
            description = "Also write a new owner-only file for --command-config that logs in as this user.")
    private @Nullable Path config;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException {
        if (config != null && Files.exists(config)) {
            throw new IOException(config + " exists; give --save-config the name of a new file");
        }
        if (config != null && target.securityProperties().isEmpty()) {
            throw new IOException(
                    "--save-config copies the TLS settings of this command, which has none; add --command-config");
        }
        Terminal terminal = Terminal.standard();
        String what = "user " + name;
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            SecurityAdmin security = connection.admin().security();
            if (dryRun.isSet()) {
                Users.expect(security, name, false);
                terminal.say(dryRun.outcome("", "create " + what));
                return ExitCode.DONE;
            }
            String secret = password.read();
            security.createUser(name, secret).join();
            terminal.say("created " + what);
            if (config != null) {
                clientConfig(target.resolved()).withPassword(name, secret).write(config);
                terminal.say("to log in as " + name + ": --command-config " + config);
            }
        }
        return ExitCode.DONE;
    }

    /** The servers and the trusted CAs, without the caller's own credentials. */
    private static ClientConfigFile clientConfig(Target cluster) {
        ClientConfigFile file = new ClientConfigFile()
                .with(
                        "bootstrap.servers",
                        cluster.addresses().stream().map(Address::toString).collect(Collectors.joining(",")));
        cluster.config().securityProperties().forEach((key, value) -> {
            if (key.matches("ssl\\.(truststore|ca|endpoint)\\..*")) {
                file.with(
                        key,
                        key.endsWith(".location")
                                ? Path.of(value).toAbsolutePath().toString()
                                : value);
            }
        });
        return file;
    }
}
