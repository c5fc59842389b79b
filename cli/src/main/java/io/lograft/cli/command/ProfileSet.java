package io.lograft.cli.command;

import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.completion.ProfileNames;
import io.lograft.cli.profile.Profile;
import io.lograft.cli.profile.Profiles;
import io.lograft.service.command.CommandConfig;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lograft profile set}. */
@Command(
        name = "set",
        description = "Create or update a profile.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft profile set prod --bootstrap-server a.example.org:9092,b.example.org:9092",
            "  lograft profile set prod --command-config admin.properties"
        })
final class ProfileSet implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private DryRunOption dryRun;

    @Parameters(
            paramLabel = "NAME",
            completionCandidates = ProfileNames.class,
            description = "1 to 64 characters from a-z A-Z 0-9 . _ -")
    private String name;

    @Option(
            names = {"-b", "--bootstrap-server"},
            paramLabel = "HOST:PORT,...",
            description = "Bootstrap servers. Default: the profile's, or bootstrap.servers of --command-config.")
    private String servers;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "Kafka client properties with the TLS and login settings. The profile stores the path only.")
    private Path commandConfig;

    @Override
    public Integer call() throws IOException {
        String problem = Profiles.problem(name);
        if (problem != null) {
            throw new ParameterException(spec.commandLine(), problem);
        }
        Profiles profiles = Profiles.load();
        Profile before = profiles.find(name);
        String file = before == null ? null : before.commandConfig();
        if (servers == null && before != null) {
            servers = before.bootstrapServer();
        }
        if (commandConfig != null) {
            CommandConfig config = checkedConfig();
            servers = servers == null ? config.servers() : servers;
            file = commandConfig.toAbsolutePath().normalize().toString();
        }
        if (servers == null) {
            throw new ParameterException(
                    spec.commandLine(), "Missing required option: '--bootstrap-server=HOST:PORT,...'");
        }
        try {
            CommandConfig.addresses(servers);
        } catch (IllegalArgumentException malformed) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--bootstrap-server: " + malformed.getMessage() + "; give host:port, several separated by commas");
        }
        Profiles changed = profiles.with(new Profile(name, servers, file));
        if (!dryRun.isSet()) {
            changed.save();
        }
        String what = "profile " + name + " in " + profiles.file();
        Terminal.standard()
                .say(dryRun.outcome(
                        (profiles.find(name) == null ? "made " : "changed ") + what + "; use it: --profile " + name,
                        (profiles.find(name) == null ? "make " : "change ") + what));
        return ExitCode.DONE;
    }

    private CommandConfig checkedConfig() throws IOException {
        CommandConfig config = CommandConfig.read(commandConfig);
        if (!Files.isRegularFile(commandConfig)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--command-config: " + commandConfig + " is not a regular file; a profile reads it at every use");
        }
        var unused = config.security();
        return config;
    }
}
