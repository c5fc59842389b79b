package io.lograft.cli.topic;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft topic ...}. */
@Command(
        name = "topic",
        description = "Create, list, describe, configure, reassign and delete topics.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft topic create flights --partitions 6 --replication-factor 3",
            "  lograft topic list",
            "  lograft topic describe flights --output json",
            "  lograft topic config set flights retention.ms=604800000"
        })
public final class TopicCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: specify a topic subcommand");
    }
}
