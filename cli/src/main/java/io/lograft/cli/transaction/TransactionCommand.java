package io.lograft.cli.transaction;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft transaction ...}. */
@Command(
        name = "transaction",
        description = "Inspect and abort transactions.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft transaction list --open", "  lograft transaction describe billing-1"})
public final class TransactionCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: specify a transaction subcommand");
    }
}
