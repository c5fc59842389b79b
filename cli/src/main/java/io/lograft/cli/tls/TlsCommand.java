package io.lograft.cli.tls;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft tls ...}. */
@Command(
        name = "tls",
        description = "Create a certificate authority (CA), and issue certificates for nodes and clients.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft tls init a.example.org b.example.org c.example.org",
            "  lograft tls issue --node d.example.org",
            "  lograft tls issue --user prometheus"
        })
public final class TlsCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: init or issue");
    }
}
