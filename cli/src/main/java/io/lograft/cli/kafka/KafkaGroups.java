package io.lograft.cli.kafka;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.PartitionRanges;
import io.lograft.client.Admin;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupMemberDescription;
import io.lograft.client.GroupSummary;
import io.lograft.diagnostics.lag.GroupPartition;
import io.lograft.diagnostics.lag.GroupPositions;
import io.lograft.service.command.Terminal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code kafka-consumer-groups}; what moves groups is in {@link KafkaGroupOffsets}. */
final class KafkaGroups implements KafkaDoors.Door {
    private final Terminal terminal = Terminal.standard();

    @Override
    public FlagTable flags() {
        FlagTable table = KafkaTarget.flags("List, describe, reset and delete consumer groups.")
                .flag("list", "List groups.")
                .optional("state", "STATES", "", "With --list: show or filter by state. Otherwise: one line per group.")
                .optional("type", "TYPES", "", "With --list: show or filter by type.")
                .flag("describe", "Show a group's offset and lag for each partition.")
                .flag("offsets", "With --describe: show offsets (the default).")
                .flag("members", "With --describe: one line per member.")
                .flag("verbose", "With --members: show assignments.")
                .flag("delete", "Delete empty groups.")
                .value("group", "NAME", "The group. May be repeated.")
                .flag("all-groups", "All groups.")
                .value("timeout", "MS", "Ignored.")
                .value("validate-regex", "REGEX", "Validate a topic regular expression (RE2).");
        return KafkaGroupOffsets.addFlags(table);
    }

    @Override
    public void open(Flags flags) throws Exception {
        String action = flags.action("list", "describe", "delete", "reset-offsets", "delete-offsets", "validate-regex");
        if (action.equals("validate-regex")) {
            validate(flags.get("validate-regex"));
            return;
        }
        if (!action.equals("list") && flags.has("group") == flags.has("all-groups")) {
            throw new IllegalArgumentException(
                    "Option [" + action + "] takes one of these options: [all-groups], [group]");
        }
        try (Connection connection = KafkaTarget.connect(flags, terminal)) {
            List<String> groups = flags.has("all-groups")
                    ? connection.admin().listGroups().join().stream()
                            .map(GroupSummary::group)
                            .toList()
                    : flags.all("group");
            switch (action) {
                case "list" -> list(connection.admin(), flags);
                case "delete" -> delete(connection.admin(), groups);
                case "describe" -> {
                    for (String group : groups) {
                        describe(connection, group, flags);
                    }
                }
                default -> new KafkaGroupOffsets(connection, flags, terminal).change(action, groups);
            }
        }
    }

    private static void validate(String expression) {
        try {
            Pattern.compile(expression);
            System.out.println("The regular expression `" + expression + "` is valid.");
        } catch (PatternSyntaxException malformed) {
            throw new IllegalArgumentException(
                    "The regular expression `" + expression + "` is invalid: " + malformed.getMessage(), malformed);
        }
    }

    private static void list(Admin admin, Flags flags) {
        List<GroupSummary> groups = admin.listGroups().join().stream()
                .filter(group -> isWanted(flags.get("state"), word(group.state())))
                .filter(group -> isWanted(flags.get("type"), word(group.type())))
                .toList();
        if (!flags.has("state") && !flags.has("type")) {
            groups.forEach(group -> System.out.println(Terminal.printable(group.group())));
            return;
        }
        boolean both = flags.has("state") && flags.has("type");
        Function<GroupSummary, String> one = group -> flags.has("state") ? word(group.state()) : word(group.type());
        Columns table = both
                ? new Columns("GROUP", "TYPE", "STATE")
                : new Columns("GROUP", flags.has("state") ? "STATE" : "TYPE");
        for (GroupSummary group : groups) {
            if (both) {
                table.row(group.group(), word(group.type()), word(group.state()));
            } else {
                table.row(group.group(), one.apply(group));
            }
        }
        table.print(System.out);
    }

    private static boolean isWanted(String words, String word) {
        return words == null
                || words.isEmpty()
                || List.of(words.toLowerCase(Locale.ROOT).split("\\s*,\\s*")).contains(word.toLowerCase(Locale.ROOT));
    }

    /** For example {@code PreparingRebalance}. */
    private static String word(Enum<?> constant) {
        return List.of(constant.name().split("_")).stream()
                .map(part -> part.charAt(0) + part.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    private static void delete(Admin admin, List<String> groups) {
        groups.forEach(group -> admin.deleteGroup(group).join());
        System.out.println("Deletion of requested consumer groups ("
                + groups.stream().map(group -> "'" + group + "'").collect(Collectors.joining(", "))
                + ") was successful.");
    }

    private void describe(Connection connection, String name, Flags flags) throws Exception {
        Admin admin = connection.admin();
        GroupDescription group =
                connection.aboutGroup(name, () -> admin.describeGroup(name).join());
        if (group.members().isEmpty()) {
            terminal.say("\nConsumer group '" + name + "' has no active members.");
        }
        // Kafka's tool lists only these.
        List<GroupPartition> positions = new GroupPositions(admin)
                .of(group).join().stream()
                        .filter(each -> each.committed() != null || each.member() != null)
                        .toList();
        if (positions.isEmpty() && group.members().isEmpty() && !flags.has("state")) {
            return;
        }
        System.out.println();
        if (flags.has("state")) {
            Columns table = new Columns("GROUP", "ASSIGNMENT-STRATEGY", "STATE", "#MEMBERS");
            table.row(
                    name, group.assignor(), word(group.state()), group.members().size());
            table.print(System.out);
        } else if (flags.has("members")) {
            members(group, flags.has("verbose")).print(System.out);
        } else {
            offsets(name, positions).print(System.out);
        }
    }

    private static Columns members(GroupDescription group, boolean verbose) {
        Columns table = verbose
                ? new Columns("GROUP", "CONSUMER-ID", "HOST", "CLIENT-ID", "#PARTITIONS", "ASSIGNMENT")
                : new Columns("GROUP", "CONSUMER-ID", "HOST", "CLIENT-ID", "#PARTITIONS");
        for (GroupMemberDescription member : group.members()) {
            Object[] row = {
                group.group(),
                member.memberId(),
                host(member),
                member.clientId(),
                member.assigned().size(),
                PartitionRanges.of(member.assigned())
            };
            table.row(verbose ? row : Arrays.copyOf(row, row.length - 1));
        }
        return table;
    }

    private static Columns offsets(String group, List<GroupPartition> positions) {
        Columns table = new Columns(
                "GROUP",
                "TOPIC",
                "PARTITION",
                "CURRENT-OFFSET",
                "LOG-END-OFFSET",
                "LAG",
                "CONSUMER-ID",
                "HOST",
                "CLIENT-ID");
        for (GroupPartition each : positions) {
            GroupMemberDescription member = each.member();
            table.row(
                    group,
                    each.partition().topic(),
                    each.partition().partition(),
                    each.committed(),
                    each.logEnd(),
                    each.lag().isPresent() ? each.lag().getAsLong() : null,
                    member == null ? null : member.memberId(),
                    member == null ? null : host(member),
                    member == null ? null : member.clientId());
        }
        return table;
    }

    /** With one leading slash, as Kafka prints it. */
    private static String host(GroupMemberDescription member) {
        return member.host().startsWith("/") ? member.host() : "/" + member.host();
    }
}
