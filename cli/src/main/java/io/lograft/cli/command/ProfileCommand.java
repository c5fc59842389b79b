package io.lograft.cli.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft profile ...}. */
@Command(
        name = "profile",
        description = {
            "Manage profiles: named sets of connection options in ~/.lograft/profiles.",
            "Select a profile with --profile NAME or the environment variable LOGRAFT_PROFILE."
        },
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft profile set prod --bootstrap-server a.example.org:9092,b.example.org:9092",
            "  lograft topic list --profile prod",
            "  export LOGRAFT_PROFILE=prod",
            "",
            "You can also edit the file directly:",
            "  [prod]",
            "  bootstrap-server = a.example.org:9092,b.example.org:9092",
            "  command-config = /etc/lograft/admin.properties"
        })
final class ProfileCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: list, set or delete?");
    }
}
