package io.lograft.cli.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicPartition;
import io.lograft.base.real.SystemClock;
import io.lograft.base.text.Timestamps;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.common.PartitionName;
import io.lograft.cli.common.PartitionNameConverter;
import io.lograft.cli.common.PartitionRanges;
import io.lograft.cli.completion.GroupNames;
import io.lograft.cli.completion.TopicNames;
import io.lograft.cli.reassign.ReassignmentReport;
import io.lograft.client.Admin;
import io.lograft.client.GroupDescription;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.diagnostics.reset.OffsetMove;
import io.lograft.diagnostics.reset.ResetPlan;
import io.lograft.diagnostics.reset.ResetTarget;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lograft group reset}. */
@Command(
        name = "reset",
        description = {
            "Reset the offsets of an inactive group.",
            "Prints the old and new offsets. An out-of-range offset is set to the nearest valid one."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft group reset radar --to-earliest --dry-run",
            "  lograft group reset radar --to-datetime 2026-11-22T18:30 --topic flights",
            "  lograft group reset radar --to-offset 1000 --topic flights:3",
            "  lograft group reset radar --shift-by -100"
        })
public class GroupReset implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun;

    @Parameters(paramLabel = "GROUP", completionCandidates = GroupNames.class, description = "The group.")
    private String name;

    @ArgGroup(exclusive = true, multiplicity = "1")
    private Place place;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC[:PARTITION]",
            completionCandidates = TopicNames.class,
            converter = PartitionNameConverter.class,
            description = "Reset only this topic or partition, even if it has no committed offset. May be repeated. "
                    + "Default: all partitions with a committed offset.")
    private List<PartitionName> topics = new ArrayList<>();

    /** Where it shall read on; exactly one. */
    private static final class Place {
        @Option(names = "--to-earliest", description = "Reset to the earliest offset.")
        private boolean earliest;

        @Option(names = "--to-latest", description = "Reset to the latest offset.")
        private boolean latest;

        @Option(names = "--to-offset", paramLabel = "N", description = "Reset each partition to this offset.")
        private Long offset;

        @Option(
                names = "--to-datetime",
                paramLabel = "TIME",
                description = "Reset to the first record at or after this time: 2026-11-22, 2026-11-22T18:30, "
                        + "2026-11-22T18:30:00+01:00 (UTC unless an offset is given), 1700000000000 (ms since 1970 "
                        + "UTC), -15m (ago: s, m, h or d).")
        private String time;

        @Option(
                names = "--shift-by",
                paramLabel = "N",
                description = "Shift the offsets forward by this number, or back if negative.")
        private Long shift;
    }

    @Override
    public Integer call() throws Exception {
        ResetTarget to = resetTarget();
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Map<TopicPartition, OffsetAndMetadata> committed = committed(connection, terminal);
            Collection<TopicPartition> partitions = partitions(connection, committed);
            List<OffsetMove> moves =
                    ResetPlan.of(connection.admin(), committed, partitions, to).join();
            if (!dryRun.isSet()) {
                store(connection.admin(), name, offsets(moves)).join();
            }
            MoveReport.print(System.out, moves, output.json());
            terminal.say(dryRun.outcome(
                    "reset the offsets of group " + name + " on " + ReassignmentReport.partitions(moves.size()),
                    "reset the offsets of group " + name + " on " + ReassignmentReport.partitions(moves.size())));
            MoveReport.sayClipped(terminal, moves);
        }
        return ExitCode.DONE;
    }

    protected CompletableFuture<GroupDescription> describe(Admin admin, String group) {
        return admin.describeGroup(group);
    }

    protected CompletableFuture<Void> store(Admin admin, String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return admin.alterGroupOffsets(group, offsets);
    }

    private ResetTarget resetTarget() {
        if (place.shift != null) {
            return ResetTarget.shift(place.shift);
        }
        if (place.offset != null) {
            if (place.offset < 0) {
                throw usage("--to-offset must be 0 or more, got " + place.offset + "; use --shift-by to move backward");
            }
            return ResetTarget.offset(place.offset);
        }
        if (place.time != null) {
            try {
                return ResetTarget.time(Timestamps.parse(place.time, new SystemClock().wallMs()));
            } catch (IllegalArgumentException malformed) {
                throw usage("--to-datetime: " + malformed.getMessage());
            }
        }
        return place.earliest ? ResetTarget.EARLIEST : ResetTarget.LATEST;
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** How far the group is. One that does not exist yet can be given its first places, if the topics are named. */
    private Map<TopicPartition, OffsetAndMetadata> committed(Connection connection, Terminal terminal)
            throws Exception {
        Callable<GroupDescription> describe =
                () -> describe(connection.admin(), name).join();
        GroupDescription group;
        try {
            group = topics.isEmpty() ? connection.aboutGroup(name, describe) : describe.call();
        } catch (CompletionException failure) {
            if (!topics.isEmpty() && Connection.isRefusal(failure, ErrorCode.UNKNOWN_GROUP)) {
                terminal.say("group " + name + " is new: it did not exist before");
                return Map.of();
            }
            throw failure;
        }
        if (!group.members().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "nothing was changed: group " + name + " has " + GroupReport.named(group.members())
                            + ", which would overwrite the new offsets; stop them, then retry");
        }
        return group.offsets();
    }

    private Collection<TopicPartition> partitions(
            Connection connection, Map<TopicPartition, OffsetAndMetadata> committed) throws Exception {
        Collection<TopicPartition> partitions = new TreeSet<>(topics.isEmpty() ? committed.keySet() : List.of());
        for (PartitionName topic : topics) {
            partitions.addAll(connection.about(topic.topic(), () -> topic.partitions(connection.admin())));
        }
        if (partitions.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED, "group " + name + " has no committed offsets to reset; specify --topic TOPIC");
        }
        List<TopicPartition> unread = partitions.stream()
                .filter(partition -> !committed.containsKey(partition))
                .toList();
        if (place.shift != null && !unread.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "nothing was changed: group " + name + " has no committed offsets in " + PartitionRanges.of(unread)
                            + ", so there is nothing to shift; choose a start position, for example --to-earliest");
        }
        return partitions;
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(List<OffsetMove> moves) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new LinkedHashMap<>();
        moves.forEach(move -> offsets.put(move.partition(), new OffsetAndMetadata(move.to())));
        return offsets;
    }
}
