package io.lograft.cli.kafka;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.base.real.SystemClock;
import io.lograft.base.real.TextFiles;
import io.lograft.base.text.Quantity;
import io.lograft.base.text.Timestamps;
import io.lograft.base.text.Values;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.PartitionName;
import io.lograft.cli.group.MoveReport;
import io.lograft.cli.group.OffsetsFile;
import io.lograft.client.Admin;
import io.lograft.client.GroupSummary;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.diagnostics.reset.OffsetMove;
import io.lograft.diagnostics.reset.ResetPlan;
import io.lograft.diagnostics.reset.ResetTarget;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeSet;

/** {@code kafka-consumer-groups --reset-offsets} and {@code --delete-offsets}. */
final class KafkaGroupOffsets {
    private final Admin admin;
    private final Connection connection;
    private final Flags flags;
    private final Terminal terminal;

    KafkaGroupOffsets(Connection connection, Flags flags, Terminal terminal) {
        this.connection = connection;
        this.admin = connection.admin();
        this.flags = flags;
        this.terminal = terminal;
    }

    static FlagTable addFlags(FlagTable table) {
        return table.flag("reset-offsets", "Reset the offsets of an inactive group.")
                .flag("delete-offsets", "Delete a group's offsets for a topic.")
                .value("topic", "TOPIC[:0,1]", "The topic, or some of its partitions. May be repeated.")
                .flag("all-topics", "All topics with committed offsets.")
                .flag("to-earliest", "Reset to the earliest offset.")
                .flag("to-latest", "Reset to the latest offset.")
                .flag("to-current", "Reset to the current offset.")
                .value("to-offset", "N", "Reset to this offset.")
                .value(
                        "to-datetime",
                        "TIME",
                        "Reset to the first record at or after this time: 2026-11-22T18:30:00.000 (UTC).")
                .value("by-duration", "PERIOD", "Reset to this long ago: PT1H, P7D.")
                .value("shift-by", "N", "Shift the offsets forward by this number, or back if negative.")
                .value("from-file", "FILE", "Reset to the offsets in a CSV file of [group,]topic,partition,offset.")
                .flag("dry-run", "Print the new offsets without applying them.")
                .flag("execute", "Apply the new offsets.")
                .flag("export", "Print lines of [group,]topic,partition,offset.");
    }

    void change(String action, List<String> groups) throws Exception {
        if (!flags.has("topic") && !flags.has("all-topics") && !flags.has("from-file")) {
            throw new IllegalArgumentException("One of the reset scopes should be defined: --all-topics, --topic.");
        }
        if (action.equals("delete-offsets")) {
            for (String group : groups) {
                delete(group);
            }
            return;
        }
        if (flags.has("execute") && flags.has("dry-run")) {
            throw new IllegalArgumentException("--execute and --dry-run exclude each other; give one of them");
        }
        if (!flags.has("execute") && !flags.has("dry-run") && !flags.has("export")) {
            terminal.say("WARN: No action will be performed as the --execute option is missing.");
        }
        Map<String, List<OffsetMove>> moves = flags.has("from-file") ? movesFromFile(groups) : moves(groups);
        if (flags.has("execute")) {
            execute(moves);
        }
        print(moves);
    }

    private void delete(String group) throws Exception {
        Collection<TopicPartition> partitions =
                partitions(admin.listGroupOffsets(group).join().keySet());
        admin.deleteGroupOffsets(group, partitions).join();
        System.out.println("Request succeeded for deleting offsets from group " + group + ".\n");
        Columns table = new Columns("TOPIC", "PARTITION", "STATUS");
        partitions.forEach(partition -> table.row(partition.topic(), partition.partition(), "Successful"));
        table.print(System.out);
    }

    private void execute(Map<String, List<OffsetMove>> moves) {
        if (moves.size() > 1) {
            for (GroupSummary group : admin.listGroups().join()) {
                if (group.members() > 0
                        && !moves.getOrDefault(group.group(), List.of()).isEmpty()) {
                    throw new LograftException(
                            ErrorCode.GROUP_NOT_EMPTY,
                            "nothing was changed: group '" + group.group() + "' has members; stop them first");
                }
            }
        }
        moves.forEach((group, ofGroup) -> {
            Map<TopicPartition, OffsetAndMetadata> offsets = new LinkedHashMap<>();
            ofGroup.forEach(move -> offsets.put(move.partition(), new OffsetAndMetadata(move.to())));
            if (!offsets.isEmpty()) {
                admin.alterGroupOffsets(group, offsets).join();
            }
        });
    }

    private void print(Map<String, List<OffsetMove>> moves) {
        if (flags.has("export")) {
            boolean single = flags.all("group").size() == 1;
            moves.forEach((group, ofGroup) -> ofGroup.forEach(move -> System.out.println(
                    single
                            ? OffsetsFile.row(move.partition(), move.to())
                            : OffsetsFile.row(group, move.partition(), move.to()))));
        } else {
            Columns table = new Columns("GROUP", "TOPIC", "PARTITION", "NEW-OFFSET");
            moves.forEach((group, ofGroup) -> ofGroup.forEach(move ->
                    table.row(group, move.partition().topic(), move.partition().partition(), move.to())));
            System.out.println();
            table.print(System.out);
        }
        MoveReport.sayClipped(
                terminal, moves.values().stream().flatMap(List::stream).toList());
    }

    /** With {@code --all-groups}, groups that only the file knows are created. */
    private Map<String, List<OffsetMove>> movesFromFile(List<String> groups) throws IOException {
        String path = flags.get("from-file");
        OffsetsFile file = OffsetsFile.parse(TextFiles.readTable(Path.of(path)));
        if (file.groups().isEmpty() && groups.size() > 1) {
            throw new IOException(path + " names no group, but " + groups.size()
                    + " are selected; give one --group, or write group,topic,partition,offset");
        }
        Map<String, List<OffsetMove>> moves = new LinkedHashMap<>();
        for (String group : flags.has("all-groups") && !file.groups().isEmpty() ? file.groups() : groups) {
            if (file.of(group).isEmpty()) {
                terminal.say("WARN: " + path + " has no offsets for group '" + group + "', which is left unchanged");
            } else {
                moves.put(group, ResetPlan.of(admin, file.of(group)).join());
            }
        }
        if (moves.isEmpty() && !file.groups().isEmpty()) {
            throw new IOException(path + " names only other groups, such as "
                    + Values.shown(file.groups().iterator().next()) + "; select them with --group or --all-groups");
        }
        return moves;
    }

    private Map<String, List<OffsetMove>> moves(List<String> groups) throws Exception {
        Map<String, List<OffsetMove>> moves = new LinkedHashMap<>();
        for (String group : groups) {
            moves.put(group, moves(admin.listGroupOffsets(group).join()));
        }
        return moves;
    }

    private List<OffsetMove> moves(Map<TopicPartition, OffsetAndMetadata> committed) throws Exception {
        String how = flags.action(
                "to-earliest", "to-latest", "to-current", "to-offset", "to-datetime", "by-duration", "shift-by");
        Collection<TopicPartition> partitions = partitions(committed.keySet());
        if (!how.equals("to-current") && !how.equals("shift-by")) {
            return ResetPlan.of(admin, committed, partitions, place(how)).join();
        }
        List<TopicPartition> read =
                partitions.stream().filter(committed::containsKey).toList();
        List<TopicPartition> unread =
                partitions.stream().filter(each -> !committed.containsKey(each)).toList();
        Long shift = flags.number("shift-by", Long.MIN_VALUE);
        ResetTarget shifted = ResetTarget.shift(shift == null ? 0 : shift);
        List<OffsetMove> moves = new ArrayList<>();
        moves.addAll(
                read.isEmpty()
                        ? List.of()
                        : ResetPlan.of(admin, committed, read, shifted).join());
        moves.addAll(
                unread.isEmpty()
                        ? List.of()
                        : ResetPlan.of(admin, committed, unread, ResetTarget.LATEST)
                                .join());
        return moves;
    }

    private ResetTarget place(String how) {
        long nowMs = new SystemClock().wallMs();
        return switch (how) {
            case "to-earliest" -> ResetTarget.EARLIEST;
            case "to-latest" -> ResetTarget.LATEST;
            case "to-offset" -> ResetTarget.offset(flags.number(how, 0));
            case "to-datetime" -> ResetTarget.time(Timestamps.parse(flags.get(how), nowMs));
            default -> ResetTarget.time(Math.max(0, nowMs - periodMs(flags.get(how))));
        };
    }

    private static long periodMs(String text) {
        OptionalLong ms = Quantity.MILLIS.tryParse(text);
        if (ms.isEmpty() || Quantity.COUNT.tryParse(text).isPresent()) {
            throw new IllegalArgumentException(
                    "--by-duration " + text + " is not a duration; give for example 30m, PT1H or P7D");
        }
        return ms.getAsLong();
    }

    /** What {@code --topic} names; without it, where the group has committed something. */
    private Collection<TopicPartition> partitions(Collection<TopicPartition> committed) throws Exception {
        Collection<TopicPartition> partitions = new TreeSet<>(flags.has("topic") ? List.of() : committed);
        for (String word : flags.all("topic")) {
            String topic = word.substring(0, word.indexOf(':') < 0 ? word.length() : word.indexOf(':'));
            String numbers = word.substring(Math.min(word.length(), topic.length() + 1));
            for (String number : numbers.split(",")) {
                PartitionName name = PartitionName.parse(number.isEmpty() ? topic : topic + ":" + number);
                partitions.addAll(connection.about(topic, () -> name.partitions(admin)));
            }
        }
        return partitions;
    }
}
