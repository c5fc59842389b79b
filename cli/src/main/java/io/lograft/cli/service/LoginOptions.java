package io.lograft.cli.service;

import io.lograft.cli.common.CommandConfig;
import io.lograft.cli.common.CommandFailure;
import io.lograft.cli.common.ExitCode;
import io.lograft.cli.common.Target;
import io.lograft.cli.completion.ProfileNames;
import io.lograft.security.ClientSecurity;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How a command logs in to a service. */
public final class LoginOptions {
    @Option(
            names = "--profile",
            paramLabel = "NAME",
            completionCandidates = ProfileNames.class,
            description = "Use this connection profile's TLS and login settings.")
    private @Nullable String profile;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "Kafka client properties with the TLS and login settings. Default, in order: the profile's, "
                    + "$LOGRAFT_COMMAND_CONFIG, those of `lograft up --secure`.")
    private @Nullable Path file;

    public ClientSecurity security() throws IOException, CommandFailure {
        try {
            return Target.resolve(null, profile, file == null ? null : CommandConfig.read(file))
                    .config()
                    .security();
        } catch (IllegalArgumentException invalid) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(invalid.getMessage()));
        }
    }
}
