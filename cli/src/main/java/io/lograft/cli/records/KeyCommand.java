package io.lograft.cli.records;

import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft key ...}. */
@NullMarked
@Command(
        name = "key",
        description = "Read the records of one key, and append under a condition.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft key read accounts alice",
            "  lograft key append accounts alice opened --expected-key-offset -1"
        })
public final class KeyCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: specify a key subcommand");
    }
}
