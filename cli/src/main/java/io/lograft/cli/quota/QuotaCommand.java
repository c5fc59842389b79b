package io.lograft.cli.quota;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft quota ...}. */
@Command(
        name = "quota",
        description = {
            "Limit the rates of users and client IDs.",
            "Each node applies the limits separately, and delays a client that exceeds them."
        },
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft quota set --user alice --produce-rate 10MiB/s", "  lograft quota list"})
public final class QuotaCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: set, list or delete");
    }
}
