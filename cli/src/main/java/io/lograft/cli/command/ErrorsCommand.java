package io.lograft.cli.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft errors ...}. */
@Command(
        name = "errors",
        description = "Explain error codes and exit codes.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft errors lookup NOT_ENOUGH_REPLICAS", "  lograft errors list"})
final class ErrorsCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: list or lookup?");
    }
}
