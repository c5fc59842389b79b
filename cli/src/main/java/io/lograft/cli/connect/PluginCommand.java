package io.lograft.cli.connect;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft connect plugin}. */
@Command(
        name = "plugin",
        description = "Install and list connector plugins.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft connect plugin install debezium-postgres", "  lograft connect plugin list"})
public final class PluginCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: specify a connect plugin subcommand");
    }
}
