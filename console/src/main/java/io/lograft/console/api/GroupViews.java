package io.lograft.console.api;

import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupMemberDescription;
import io.lograft.client.GroupSummary;
import io.lograft.client.GroupType;
import io.lograft.client.OffsetAndMetadata;
import io.lograft.client.QueueDescription;
import io.lograft.diagnostics.lag.GroupPartition;
import io.lograft.diagnostics.lag.GroupPositions;
import io.lograft.diagnostics.reset.OffsetMove;
import io.lograft.diagnostics.reset.ResetPlan;
import io.lograft.diagnostics.reset.ResetTarget;
import io.lograft.proto.v1.CommitOffsetsRequest;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.QueuePartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The responses about consumer groups. The component names are the fields of the JSON. */
final class GroupViews {
    private static final int PAGE_SIZE = 25;

    private GroupViews() {}

    record Page(int total, int pageSize, List<Row> groups) {}

    /** {@code lag} is null unless that of every partition is known; {@code lagAtLeast} adds up those that are. */
    record Row(
            String name,
            String state,
            String type,
            int members,
            @Nullable Long lag,
            long lagAtLeast) {}

    record Group(
            String name,
            String state,
            String type,
            String assignor,
            @Nullable Long lag,
            long lagAtLeast,
            List<Member> members,
            List<Position> partitions,
            @Nullable List<QueueRow> queue) {}

    /** Only the partition's leader knows the counts that may be null. */
    record QueueRow(
            String topic,
            int partition,
            long startOffset,
            @Nullable Long waiting,
            @Nullable Integer inFlight,
            @Nullable Integer delayed,
            long dead,
            int deadPending,
            long deadLettered,
            long discarded) {}

    record Member(String id, String clientId, String host, int partitions) {}

    record Position(
            String topic,
            int partition,
            @Nullable Long committed,
            @Nullable Long endOffset,
            @Nullable Long lag,
            @Nullable String member) {}

    record Move(String topic, int partition, @Nullable Long committed, long offset, long lag) {}

    record Preview(List<Move> moves) {}

    static CompletableFuture<Page> list(Admin admin, Query query) {
        String filter = query.only("filter", "page").optional("filter").toLowerCase(Locale.ROOT);
        long page = query.number("page", 0, Integer.MAX_VALUE, 0);
        return admin.listGroups().thenCompose(all -> {
            List<GroupSummary> matching = all.stream()
                    .filter(group -> group.group().toLowerCase(Locale.ROOT).contains(filter))
                    .sorted(Comparator.comparing(GroupSummary::group))
                    .toList();
            List<CompletableFuture<Row>> rows = matching.stream()
                    .skip(page * PAGE_SIZE)
                    .limit(PAGE_SIZE)
                    .map(group -> row(admin, group))
                    .toList();
            return CompletableFuture.allOf(rows.toArray(CompletableFuture<?>[]::new))
                    .thenApply(done -> new Page(
                            matching.size(),
                            PAGE_SIZE,
                            rows.stream().map(CompletableFuture::join).toList()));
        });
    }

    private static CompletableFuture<Row> row(Admin admin, GroupSummary group) {
        return describe(admin, group.group())
                .handle((described, failure) -> new Row(
                        group.group(),
                        ClusterViews.word(group.state()),
                        ClusterViews.word(group.type()),
                        group.members(),
                        failure == null ? described.lag() : null,
                        failure == null ? described.lagAtLeast() : 0));
    }

    static CompletableFuture<Group> describe(Admin admin, String name) {
        return admin.describeGroup(name)
                .thenCompose(group -> new GroupPositions(admin)
                        .of(group)
                        .thenCompose(positions -> group.type() == GroupType.SHARE
                                ? admin.queues().describe(name).thenApply(queue -> group(group, positions, queue))
                                : CompletableFuture.completedFuture(group(group, positions, null))));
    }

    private static QueueRow queueRow(QueuePartition each) {
        boolean known = each.getWaiting() >= 0;
        return new QueueRow(
                each.getTopic(),
                each.getPartition(),
                each.getStartOffset(),
                known ? each.getWaiting() : null,
                known ? each.getInFlight() : null,
                known ? each.getDelayed() : null,
                QueueDescription.dead(each),
                each.getDeadPending(),
                each.getDeadLettered(),
                each.getDiscarded());
    }

    private static Group group(
            GroupDescription group, List<GroupPartition> positions, @Nullable QueueDescription queue) {
        List<Position> partitions = positions.stream().map(GroupViews::position).toList();
        List<QueueRow> rows = queue == null
                ? null
                : queue.partitions().stream().map(GroupViews::queueRow).toList();
        List<@Nullable Long> lags = new ArrayList<>();
        if (rows == null) {
            partitions.forEach(each -> lags.add(each.lag()));
        } else {
            rows.forEach(each -> lags.add(each.waiting()));
        }
        long atLeast = lags.stream().mapToLong(lag -> lag == null ? 0 : lag).sum();
        // Members without partitions do not show what the group is meant to read.
        boolean known = lags.isEmpty() ? group.members().isEmpty() : !lags.contains(null);
        return new Group(
                group.group(),
                ClusterViews.word(group.state()),
                ClusterViews.word(group.type()),
                group.assignor(),
                known ? atLeast : null,
                atLeast,
                group.members().stream()
                        .map(member -> new Member(
                                member.memberId(),
                                member.clientId(),
                                member.host(),
                                member.assigned().size()))
                        .toList(),
                partitions,
                rows);
    }

    private static Position position(GroupPartition position) {
        GroupMemberDescription member = position.member();
        return new Position(
                position.partition().topic(),
                position.partition().partition(),
                position.committed(),
                position.logEnd(),
                lag(position),
                member == null ? null : member.memberId());
    }

    /** Changes nothing. */
    static CompletableFuture<Preview> previewReset(Admin admin, Query query) {
        String to = query.only("name", "topic", "to", "at").choice("to", "earliest", "latest", "time", "offset");
        ResetTarget target = switch (to) {
            case "earliest" -> ResetTarget.EARLIEST;
            case "latest" -> ResetTarget.LATEST;
            case "time" -> ResetTarget.time(query.number("at", 0, Long.MAX_VALUE));
            default -> ResetTarget.offset(query.number("at", 0, Long.MAX_VALUE));
        };
        String topic = query.optional("topic");
        return positions(admin, query.required("name"))
                .thenApply(all -> all.stream()
                        .filter(each ->
                                topic.isEmpty() || each.partition().topic().equals(topic))
                        .toList())
                .thenCompose(chosen -> ResetPlan.of(admin, chosen, target))
                .thenApply(moves ->
                        new Preview(moves.stream().map(GroupViews::move).toList()));
    }

    private static Move move(OffsetMove move) {
        return new Move(move.partition().topic(), move.partition().partition(), move.from(), move.to(), move.lag());
    }

    static CompletableFuture<Map<String, Integer>> setOffsets(Admin admin, String body) {
        CommitOffsetsRequest request =
                ApiJson.parse(body, CommitOffsetsRequest.newBuilder()).build();
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (GroupOffset offset : request.getOffsetsList()) {
            offsets.put(
                    new TopicPartition(offset.getTopic(), offset.getPartition()),
                    new OffsetAndMetadata(offset.getOffset()));
        }
        return admin.alterGroupOffsets(request.getGroup(), offsets)
                .thenApply(done -> Map.of("partitions", offsets.size()));
    }

    private static CompletableFuture<List<GroupPartition>> positions(Admin admin, String group) {
        return admin.describeGroup(group).thenCompose(new GroupPositions(admin)::of);
    }

    private static @Nullable Long lag(GroupPartition position) {
        return position.isLagUnknown() ? null : position.lag().orElse(0);
    }
}
