package io.lograft.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.base.TopicPartition;
import io.lograft.cli.common.PartitionRanges;
import io.lograft.cli.output.Durations;
import io.lograft.cli.output.Table;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupMemberDescription;
import io.lograft.diagnostics.lag.GroupPartition;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** What is printed of a consumer group. */
final class GroupReport {
    private static final int NAMED_MAX = 3;

    private GroupReport() {}

    /** For example {@code stable}. */
    static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** For example {@code 2 members}. */
    static String members(int count) {
        return count == 0 ? "no members" : count + (count == 1 ? " member" : " members");
    }

    /** For example {@code 2 members (billing at 10.0.0.7, billing at 10.0.0.8)}. */
    static String named(List<GroupMemberDescription> members) {
        String some = members.stream()
                .limit(NAMED_MAX)
                .map(member -> member.clientId() + " at " + member.host())
                .collect(Collectors.joining(", "));
        return members(members.size()) + " (" + some + (members.size() > NAMED_MAX ? ", ..." : "") + ")";
    }

    static void print(PrintStream out, GroupDescription group, List<GroupPartition> positions) {
        printHead(out, group);
        Table table = new Table(
                "TOPIC", "PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG", "CONSUMER-ID", "HOST", "CLIENT-ID");
        for (GroupPartition each : positions) {
            GroupMemberDescription member = each.member();
            table.row(
                    each.partition().topic(),
                    each.partition().partition(),
                    each.committed(),
                    each.logEnd(),
                    lag(each),
                    member == null ? null : member.memberId(),
                    member == null ? null : member.host(),
                    member == null ? null : member.clientId());
        }
        table.print(out);
        printRemarks(out, positions);
    }

    static void printMembers(PrintStream out, GroupDescription group) {
        printHead(out, group);
        Table table = new Table("CONSUMER-ID", "HOST", "CLIENT-ID", "INSTANCE-ID", "PARTITIONS", "ASSIGNMENT");
        group.members()
                .forEach(member -> table.row(
                        member.memberId(),
                        member.host(),
                        member.clientId(),
                        member.instanceId(),
                        member.assigned().size(),
                        PartitionRanges.of(member.assigned())));
        table.print(out);
    }

    private static void printHead(PrintStream out, GroupDescription group) {
        out.println("group " + Terminal.printable(group.group()) + ": " + word(group.state()) + ", "
                + members(group.members().size()) + ", epoch " + group.groupEpoch()
                + (group.assignor().isEmpty() ? "" : ", assignor " + Terminal.printable(group.assignor())));
    }

    /**
     * @param behindMs how long ago the first unread record was written, where that is known
     */
    static void printLag(
            PrintStream out, String group, List<GroupPartition> positions, Map<TopicPartition, Long> behindMs) {
        out.println("group " + group + ": " + summary(positions)
                + behindMs.values().stream()
                        .max(Long::compare)
                        .map(ms -> ", the first unread one was written " + Durations.seconds(ms) + " ago")
                        .orElse(""));
        Table table = new Table("TOPIC", "PARTITION", "CURRENT-OFFSET", "LOG-END-OFFSET", "LAG", "BEHIND");
        for (GroupPartition each : positions) {
            Long ms = behindMs.get(each.partition());
            table.row(
                    each.partition().topic(),
                    each.partition().partition(),
                    each.committed(),
                    each.logEnd(),
                    lag(each),
                    ms == null ? null : Durations.seconds(ms));
        }
        table.print(out);
        printRemarks(out, positions);
    }

    private static void printRemarks(PrintStream out, List<GroupPartition> positions) {
        for (GroupPartition each : positions) {
            if (each.isBeyondEnd()) {
                out.println(each.partition() + ": the committed offset is beyond the end of the log; reset the group");
            } else if (each.deleted() == 1) {
                out.println(
                        each.partition()
                                + ": 1 offset was deleted before the group committed it; it held a record or a transaction marker");
            } else if (each.deleted() > 0) {
                out.println(each.partition() + ": " + each.deleted()
                        + " offsets were deleted before the group committed them");
            }
        }
    }

    private static String summary(List<GroupPartition> positions) {
        long lag = GroupPartition.knownLag(positions);
        long unknown = positions.stream().filter(GroupPartition::isLagUnknown).count();
        String behind = (lag == 1 ? "1 record" : lag + " records") + " behind";
        if (unknown == 0) {
            return behind;
        }
        return (lag == 0 ? "lag unknown" : "at least " + behind) + " (" + unknown
                + (unknown == 1 ? " partition has" : " partitions have") + " no leader or no valid committed offset)";
    }

    private static Long lag(GroupPartition position) {
        return position.lag().isPresent() ? position.lag().getAsLong() : null;
    }

    static void write(JsonGenerator json, GroupDescription group, List<GroupPartition> positions) throws IOException {
        json.writeStartObject();
        json.writeStringField("group", group.group());
        json.writeStringField("state", word(group.state()));
        json.writeStringField("type", word(group.type()));
        json.writeNumberField("groupEpoch", group.groupEpoch());
        json.writeStringField("assignor", group.assignor());
        write(json, positions, Map.of());
        json.writeArrayFieldStart("members");
        for (GroupMemberDescription member : group.members()) {
            write(json, member);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    static void writeLag(
            JsonGenerator json, String group, List<GroupPartition> positions, Map<TopicPartition, Long> behindMs)
            throws IOException {
        json.writeStartObject();
        json.writeStringField("group", group);
        long lag = GroupPartition.knownLag(positions);
        json.writeObjectField("lag", positions.stream().anyMatch(GroupPartition::isLagUnknown) ? null : lag);
        json.writeNumberField("lagAtLeast", lag);
        write(json, positions, behindMs);
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, List<GroupPartition> positions, Map<TopicPartition, Long> behindMs)
            throws IOException {
        json.writeArrayFieldStart("partitions");
        for (GroupPartition each : positions) {
            json.writeStartObject();
            json.writeStringField("topic", each.partition().topic());
            json.writeNumberField("partition", each.partition().partition());
            json.writeObjectField("currentOffset", each.committed());
            json.writeObjectField("logEndOffset", each.logEnd());
            json.writeObjectField("lag", lag(each));
            if (each.deleted() > 0) {
                json.writeNumberField("deletedUnread", each.deleted());
            }
            if (behindMs.containsKey(each.partition())) {
                json.writeNumberField("behindMs", behindMs.get(each.partition()));
            }
            json.writeStringField(
                    "memberId", each.member() == null ? null : each.member().memberId());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void write(JsonGenerator json, GroupMemberDescription member) throws IOException {
        json.writeStartObject();
        json.writeStringField("memberId", member.memberId());
        json.writeStringField("instanceId", member.instanceId());
        json.writeStringField("clientId", member.clientId());
        json.writeStringField("host", member.host());
        json.writeStringField("rack", member.rack());
        json.writeStringField("pattern", member.pattern());
        write(json, "topics", member.topics());
        write(json, "assigned", names(member.assigned()));
        write(json, "target", names(member.target()));
        json.writeEndObject();
    }

    private static List<String> names(List<TopicPartition> partitions) {
        return partitions.stream()
                .map(each -> each.topic() + ":" + each.partition())
                .toList();
    }

    private static void write(JsonGenerator json, String field, List<String> texts) throws IOException {
        json.writeFieldName(field);
        json.writeArray(texts.toArray(String[]::new), 0, texts.size());
    }
}
