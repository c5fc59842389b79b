package io.lograft.cli.queue;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft queue ...}. */
@Command(
        name = "queue",
        description = "Manage queues, which Kafka calls share groups.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft consume orders --queue mailer",
            "  lograft queue config mailer --dead-letter-topic orders-dead",
            "  lograft queue describe mailer",
            "  lograft queue redrive mailer"
        })
public final class QueueCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: specify a queue subcommand");
    }
}
