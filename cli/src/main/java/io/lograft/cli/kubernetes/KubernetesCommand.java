package io.lograft.cli.kubernetes;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft kubernetes ...}. */
@Command(
        name = "kubernetes",
        description = "Commands that the Helm chart runs in its pods.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft kubernetes supervise lograft", "  lograft kubernetes await lograft"})
public final class KubernetesCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: specify a kubernetes subcommand");
    }
}
