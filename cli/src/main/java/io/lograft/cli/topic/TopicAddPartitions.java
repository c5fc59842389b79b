package io.lograft.cli.topic;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.completion.TopicNames;
import io.lograft.client.Admin;
import io.lograft.client.TopicDescription;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft topic add-partitions}. */
@Command(
        name = "add-partitions",
        description = "Add partitions to a topic. This can change which partition a key maps to.",
        footerHeading = "%nExample:%n",
        footer = "  lograft topic add-partitions flights --partitions 12")
public final class TopicAddPartitions implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "NAME", completionCandidates = TopicNames.class, description = "The topic.")
    private String name;

    @Mixin
    private DryRunOption dryRun;

    @Option(
            names = "--partitions",
            paramLabel = "N",
            required = true,
            description = "New total partition count: greater than the current count, at most 10000.")
    private int partitions;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Admin admin = connection.admin();
            TopicDescription topic = connection.about(
                    name,
                    () -> (dryRun.isSet()
                                    ? admin.validatePartitions(name, partitions)
                                    : admin.addPartitions(name, partitions))
                            .join());
            String size = TopicReport.size(topic);
            terminal.say(dryRun.outcome(
                    "topic " + topic.name() + " has " + size, "enlarge topic " + topic.name() + " to " + size));
        }
        return ExitCode.DONE;
    }
}
