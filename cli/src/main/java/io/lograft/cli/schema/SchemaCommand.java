package io.lograft.cli.schema;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft schema ...}. */
@Command(
        name = "schema",
        description = {
            "Manage the schema registry.",
            "The schemas of a topic T are under the subjects T-value and T-key."
        },
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft schema register orders-value order.avsc", "  lograft schema list"})
public final class SchemaCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "a command is missing: register, list, get, check, delete, config or import");
    }
}
