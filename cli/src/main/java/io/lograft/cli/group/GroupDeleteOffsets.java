package io.lograft.cli.group;

import io.lograft.base.TopicPartition;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.PartitionName;
import io.lograft.cli.common.PartitionNameConverter;
import io.lograft.cli.common.PartitionRanges;
import io.lograft.cli.completion.GroupNames;
import io.lograft.cli.completion.TopicNames;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupMemberDescription;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft group delete-offsets}. */
@Command(
        name = "delete-offsets",
        description = {
            "Delete a group's offsets for topics or partitions that it is not consuming.",
            "If the group consumes them again, it starts as a new group would."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft group delete-offsets radar --topic flights",
            "  lograft group delete-offsets radar --topic flights:3 --topic flights:4 --dry-run"
        })
public final class GroupDeleteOffsets implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private DryRunOption dryRun;

    @Parameters(paramLabel = "GROUP", completionCandidates = GroupNames.class, description = "The group.")
    private String name;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC[:PARTITION]",
            required = true,
            completionCandidates = TopicNames.class,
            converter = PartitionNameConverter.class,
            description = "The topic or partition; may be repeated.")
    private List<PartitionName> topics;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            GroupDescription group = connection.aboutGroup(
                    name, () -> connection.admin().describeGroup(name).join());
            for (GroupMemberDescription member : group.members()) {
                refuseRead(member);
            }
            List<TopicPartition> partitions =
                    group.offsets().keySet().stream().filter(this::isNamed).toList();
            if (!dryRun.isSet()) {
                connection.admin().deleteGroupOffsets(name, partitions).join();
            }
            String what = partitions.isEmpty()
                    ? "nothing: group " + name + " has committed nothing there"
                    : "the offsets of group " + name + " in " + PartitionRanges.of(partitions);
            terminal.say(dryRun.outcome("deleted " + what, "delete " + what));
        }
        return ExitCode.DONE;
    }

    private boolean isNamed(TopicPartition partition) {
        return topics.stream().anyMatch(topic -> topic.covers(partition));
    }

    private void refuseRead(GroupMemberDescription member) throws CommandFailure {
        List<TopicPartition> read =
                member.assigned().stream().filter(this::isNamed).toList();
        if (!read.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "nothing was deleted: " + GroupReport.named(List.of(member)) + " of group " + name + " reads "
                            + PartitionRanges.of(read) + "; stop it first");
        }
    }
}
