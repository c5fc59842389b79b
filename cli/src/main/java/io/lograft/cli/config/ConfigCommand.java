package io.lograft.cli.config;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft config ...}. */
@Command(
        name = "config",
        description = "Show or change topic, broker and cluster settings.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft config get --cluster",
            "  lograft config set --broker 2 cordoned=true",
            "  lograft config delete --topic flights retention.ms",
            "  lograft config set --broker-loggers 2 io.lograft.metadata=DEBUG"
        })
public final class ConfigCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: get, set or delete?");
    }
}
