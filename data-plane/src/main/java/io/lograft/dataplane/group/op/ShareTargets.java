package io.lograft.dataplane.group.op;

import io.lograft.base.Decision;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberProtocol;
import io.lograft.dataplane.api.group.TopicCatalog;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.image.Assignment;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupRecords;
import io.lograft.dataplane.group.image.Member;
import io.lograft.dataplane.group.image.PartitionSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Spreads each topic evenly over the Kafka members of a share group, and keeps what they have. A gRPC member reads all partitions, and gets
 * none here. Partitions need no handover, because locks belong to records. Pure.
 */
@NullMarked
final class ShareTargets {
    /** Kafka's name. */
    static final String ASSIGNOR = "simple";

    private ShareTargets() {}

    static Decision<StateRecord, Outcome> decide(
            String name, GroupImage group, Map<GroupSubscription, List<TopicCatalog.Entry>> topics) {
        Map<TopicCatalog.Entry, List<String>> subscribers = new LinkedHashMap<>();
        Map<String, List<TopicIdPartition>> targets = new TreeMap<>();
        for (Member member : group.members().all()) {
            if (member.protocol() != MemberProtocol.GRPC) {
                targets.put(member.id(), new ArrayList<>());
                topics.getOrDefault(member.start().subscription(), List.of())
                        .forEach(topic -> subscribers
                                .computeIfAbsent(topic, first -> new ArrayList<>())
                                .add(member.id()));
            }
        }
        Map<TopicIdPartition, String> readers = new HashMap<>();
        Map<String, Map<TopicId, TopicIdPartition>> read = new HashMap<>();
        for (String member : targets.keySet()) {
            for (TopicIdPartition id : group.assignments().of(member).target()) {
                readers.put(id, member);
                read.computeIfAbsent(member, first -> new HashMap<>()).put(id.topicId(), id);
            }
        }
        BiConsumer<String, TopicIdPartition> assign =
                (member, id) -> targets.getOrDefault(member, List.of()).add(id);
        subscribers.forEach((topic, members) -> {
            List<TopicIdPartition> partitions = List.copyOf(PartitionSet.allOf(List.of(topic)));
            if (members.size() >= partitions.size()) {
                spread(
                        members,
                        partitions,
                        member -> Optional.ofNullable(
                                read.getOrDefault(member, Map.of()).get(topic.id())),
                        assign);
            } else {
                spread(
                        partitions,
                        members,
                        id -> Optional.ofNullable(readers.get(id)),
                        (id, member) -> assign.accept(member, id));
            }
        });
        return new Decision<>(records(name, group, targets), Outcome.DONE);
    }

    /** Puts each item into one bin, if possible its former one, so that the bins' sizes differ by at most one. */
    private static <I, B> void spread(
            List<I> items, List<B> bins, Function<I, Optional<B>> former, BiConsumer<I, B> put) {
        Map<B, Integer> sizes = new HashMap<>();
        bins.forEach(bin -> sizes.put(bin, 0));
        int share = items.size() / bins.size();
        int larger = items.size() % bins.size();
        ArrayDeque<I> left = new ArrayDeque<>();
        for (I item : items) {
            Optional<B> bin = former.apply(item);
            int size = bin.map(sizes::get).orElse(Integer.MAX_VALUE);
            if (size < share || (size == share && larger-- > 0)) {
                sizes.put(bin.orElseThrow(), size + 1);
                put.accept(item, bin.orElseThrow());
            } else {
                left.add(item);
            }
        }
        for (int size : new int[] {share, share + 1}) {
            for (B bin : bins) {
                while (!left.isEmpty() && sizes.getOrDefault(bin, 0) < size) {
                    sizes.merge(bin, 1, Integer::sum);
                    put.accept(left.remove(), bin);
                }
            }
        }
    }

    private static List<StateRecord> records(
            String name, GroupImage group, Map<String, List<TopicIdPartition>> targets) {
        List<StateRecord> records = new ArrayList<>();
        targets.forEach((member, partitions) -> {
            PartitionSet target = PartitionSet.of(partitions);
            if (!target.equals(group.assignments().of(member).target())) {
                records.add(GroupRecords.assignment(name, member, new Assignment(target, target)));
            }
        });
        if (!records.isEmpty() || group.needsTargets()) {
            int epoch = group.record().getEpoch() + (group.needsTargets() ? 0 : 1);
            records.add(GroupRecords.group(
                    name,
                    group.record().toBuilder()
                            .setEpoch(epoch)
                            .setTargetEpoch(epoch)
                            .build()));
        }
        return records;
    }
}
