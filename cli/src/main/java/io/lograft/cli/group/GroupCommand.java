package io.lograft.cli.group;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft group ...}. */
@Command(
        name = "group",
        description = "Manage consumer groups and their offsets.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft consume flights --group radar            consume as a member of the group",
            "  lograft group describe radar",
            "  lograft group lag radar --watch",
            "  lograft group diagnose radar",
            "  lograft group reset radar --to-earliest --dry-run"
        })
public final class GroupCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: specify a group subcommand");
    }
}
