package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.TopicId;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.image.Offsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Deletes a Kafka group's offsets in topics that it neither subscribes to nor has committed in for the retention time (KIP-496), a
 * batch at a time. Replies whether those were all.
 */
@NullMarked
public record ExpireOffsets(long retentionMs, @Nullable TopicCatalog topics)
        implements Operation<GroupsImage, Boolean> {
    @Override
    public Decision<StateRecord, Boolean> decide(GroupsImage image, long nowMs) {
        List<StateRecord> records = new ArrayList<>();
        if (topics == null || !topics.expiresUnusedOffsets()) {
            return new Decision<>(records, true);
        }
        int recordsMax = ForgetTopic.OFFSETS_MAX;
        for (Map.Entry<String, GroupImage> group : image.groups().entrySet()) {
            for (GroupOffset offset : expired(group.getValue(), topics, nowMs)) {
                recordsMax = Math.min(recordsMax, GroupLimits.scaled(ForgetTopic.OFFSETS_MAX, group.getKey()));
                if (records.size() >= recordsMax) {
                    return new Decision<>(records, false);
                }
                records.add(GroupRecords.noOffset(group.getKey(), offset.id()));
            }
        }
        return new Decision<>(records, true);
    }

    private List<GroupOffset> expired(GroupImage group, TopicCatalog catalog, long nowMs) {
        if (!hasKnownSubscriptions(group)) {
            return List.of();
        }
        Offsets offsets = group.offsets();
        Set<TopicId> idle = new TreeSet<>(offsets.topics());
        idle.removeIf(
                topic -> offsets.of(topic).stream().anyMatch(offset -> nowMs - offset.committedAtMs() <= retentionMs));
        if (idle.isEmpty()) {
            return List.of();
        }
        idle.removeAll(group.transactions().unstable().topics());
        for (GroupSubscription subscription : group.members().subscriptions()) {
            subscription.topics().stream()
                    .map(catalog::topic)
                    .filter(Objects::nonNull)
                    .forEach(topic -> idle.remove(topic.id()));
        }
        // What a pattern matches is in the targets.
        group.members()
                .ids()
                .forEach(member ->
                        idle.removeAll(group.assignments().of(member).target().topics()));
        return idle.stream().flatMap(topic -> offsets.of(topic).stream()).toList();
    }

    /** A group that has had members and is empty expires as a whole. gRPC clients commit only what has changed, so they keep all offsets. */
    private static boolean hasKnownSubscriptions(GroupImage group) {
        if (group.record().getGrpcUsed()) {
            return false;
        }
        if (group.members().isEmpty()) {
            return group.protocolType().isEmpty();
        }
        return group.phase() == GroupPhase.STABLE
                && group.protocolType().equals(GroupImage.CONSUMER_TYPE)
                && group.members().all().stream().noneMatch(member -> member.protocol() == MemberProtocol.GRPC)
                // A classic member's metadata that could not be parsed looks like an empty subscription.
                && group.members().subscriptions().stream()
                        .noneMatch(wanted ->
                                wanted.topics().isEmpty() && wanted.pattern().isEmpty());
    }
}
