package io.lograft.cli.broker;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft broker ...}. */
@Command(
        name = "broker",
        description = "List, drain, decommission and unregister brokers.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft broker list",
            "  lograft broker disks",
            "  lograft broker drain 3",
            "  lograft broker resume 3",
            "  lograft broker decommission 3 --dry-run"
        })
public final class BrokerCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: specify a broker subcommand");
    }
}
