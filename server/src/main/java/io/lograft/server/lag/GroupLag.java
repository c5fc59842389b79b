package io.lograft.server.lag;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Net;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.partition.EndOffsets;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.features.api.monitoring.ShareGroupSample;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.batch.DeadLetterHeaders;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks every ten seconds at the groups that this node coordinates: first at their offsets, one group after the other, then
 * at where the partitions end. Owned by its loop.
 */
public final class GroupLag {
    static final long INTERVAL_MS = 10_000;

    /** Offsets of all groups that are held during a look. */
    private static final int OFFSETS_MAX = 100_000;

    private static final long NO_OFFSET = -1;

    private final GroupCoordinator coordinator;
    private final Supplier<ClusterImage> image;
    private final EndOffsets ends;
    private final EventLoop loop;
    private final Supplier<LagSettings> settings;
    private final Consumer<GroupFigures> figures;
    private final Map<TopicIdPartition, EndHistory> histories = new HashMap<>();
    private final Map<TopicIdPartition, Long> logStarts = new HashMap<>();

    /**
     * Whether a committed offset is that of a transaction marker. A consumer that has read everything may stay there, and loses nothing
     * when it is deleted. That can only be looked up while the offset exists, and is done when it is the last one of its log.
     */
    private final Map<Position, Boolean> isMarker = new HashMap<>();

    private record Position(TopicIdPartition id, long offset) {}

    /** The partitions whose leaders answered in the last look. The histories of the others end earlier. */
    private Set<TopicIdPartition> answered = Set.of();

    /** @param figures takes each look's outcome, on the loop */
    public GroupLag(
            GroupCoordinator coordinator,
            Supplier<ClusterImage> image,
            Net net,
            EventLoop loop,
            Supplier<LagSettings> settings,
            Consumer<GroupFigures> figures) {
        this.coordinator = coordinator;
        this.image = image;
        this.ends = new EndOffsets(net, loop);
        this.loop = loop;
        this.settings = settings;
        this.figures = figures;
    }

    /** Begins to look. */
    public void start() {
        loop.schedule(INTERVAL_MS, () -> coordinator.list(answer(groups -> new Look(groups).next(), this::start)));
    }

    /** The answer, or that there is none, brought to the loop. */
    private <T> GroupReply<T> answer(Consumer<T> then, Runnable otherwise) {
        return new GroupReply<>() {
            @Override
            public void onReply(T answered) {
                loop.execute(() -> then.accept(answered));
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint leader) {
                loop.execute(otherwise);
            }
        };
    }

    /** One look. */
    private final class Look {
        private final List<GroupSummary> groups;
        private final Map<String, List<GroupOffset>> committed = new LinkedHashMap<>();
        private final Map<String, GroupDescription> shareGroups = new LinkedHashMap<>();
        private final Map<String, Set<TopicIdPartition>> assigned = new HashMap<>();
        private final Map<String, Set<TopicIdPartition>> read = new HashMap<>();
        private int looked;
        private int lags;
        private int offsets;

        private Look(List<GroupSummary> groups) {
            this.groups = groups;
        }

        private void next() {
            if (looked == groups.size()) {
                askForEnds();
                return;
            }
            String group = groups.get(looked).group();
            coordinator.describe(group, answer(this::take, () -> take(group, List.of(), Set.of())));
        }

        private void take(GroupDescription group) {
            if (group.type() == GroupType.SHARE) {
                shareGroups.put(group.group(), group);
                take(group.group(), group.offsets(), Set.of());
            } else {
                take(
                        group.group(),
                        group.offsets(),
                        group.members().stream()
                                .flatMap(member -> member.assigned().stream())
                                .collect(Collectors.toSet()));
            }
        }

        private void take(String group, List<GroupOffset> found, Set<TopicIdPartition> ofMembers) {
            Set<TopicIdPartition> all = new HashSet<>(ofMembers);
            found.forEach(offset -> all.add(offset.id()));
            // A redrive begins at the earliest letter wherever it has no offset.
            if (!shareGroups.containsKey(group) && !group.startsWith(DeadLetterHeaders.REDRIVE_GROUP_PREFIX)) {
                all.addAll(siblings(all));
            }
            lags += settings.get().ofPartitions()
                    ? all.size()
                    : (int) all.stream()
                            .map(TopicIdPartition::topicId)
                            .distinct()
                            .count();
            offsets += all.size();
            if (lags > settings.get().lagsMax() || offsets > OFFSETS_MAX) {
                askForEnds();
                return;
            }
            committed.put(group, found);
            assigned.put(group, ofMembers);
            read.put(group, all);
            looked++;
            next();
        }

        private void askForEnds() {
            Set<TopicIdPartition> partitions = new HashSet<>();
            read.values().forEach(partitions::addAll);
            histories.keySet().retainAll(partitions);
            logStarts.keySet().retainAll(partitions);
            ends.ask(
                    image.get(),
                    partitions,
                    ask -> ask.setLatest(true),
                    found -> ends.ask(image.get(), found.keySet(), ask -> ask.setEarliest(true), starts -> {
                        logStarts.putAll(starts);
                        askForMarkers(found);
                    }));
        }

        private void askForMarkers(Map<TopicIdPartition, Long> found) {
            Set<Position> positions = committed.entrySet().stream()
                    .filter(group -> !shareGroups.containsKey(group.getKey()))
                    .flatMap(group -> group.getValue().stream())
                    .map(offset -> new Position(offset.id(), offset.offset()))
                    // A truncated log can get another batch at the same offset.
                    .filter(position -> position.offset() < found.getOrDefault(position.id(), Long.MAX_VALUE))
                    .collect(Collectors.toSet());
            isMarker.keySet().retainAll(positions);
            List<TopicIdPartition> unknown = found.keySet().stream()
                    .filter(id -> {
                        Position last = new Position(id, found.get(id) - 1);
                        return positions.contains(last) && !isMarker.containsKey(last);
                    })
                    .toList();
            ends.ask(image.get(), unknown, ask -> ask.setTrailingMarker(true), markers -> {
                markers.forEach((id, marker) -> {
                    long last = found.get(id) - 1;
                    isMarker.put(new Position(id, last), marker == last);
                });
                finish(found);
            });
        }

        private void finish(Map<TopicIdPartition, Long> found) {
            long nowMs = loop.clock().monotonicMs();
            answered = Set.copyOf(found.keySet());
            found.forEach((id, end) ->
                    histories.computeIfAbsent(id, fresh -> new EndHistory()).note(end, nowMs));
            List<GroupFigures.Lag> all = new ArrayList<>();
            List<ShareGroupSample> samples = new ArrayList<>();
            committed.forEach((group, ofGroup) -> {
                GroupDescription shareGroup = shareGroups.get(group);
                if (shareGroup == null) {
                    all.addAll(lags(group, read.get(group), ofGroup, assigned.get(group), nowMs));
                } else {
                    samples.add(sample(shareGroup, nowMs));
                }
            });
            Map<String, Integer> members = new LinkedHashMap<>();
            groups.subList(0, looked).forEach(group -> members.put(group.group(), group.members()));
            figures.accept(new GroupFigures(groups.size(), members, all, groups.size() - looked, samples));
            start();
        }
    }

    /** All partitions of these partitions' topics. A group also has those to read in which it has committed nothing. */
    private List<TopicIdPartition> siblings(Set<TopicIdPartition> partitions) {
        return partitions.stream()
                .map(TopicIdPartition::topicId)
                .distinct()
                .flatMap(id -> Stream.ofNullable(image.get().topic(id))
                        .flatMap(topic -> IntStream.range(0, topic.partitions().size())
                                .mapToObj(index -> new TopicIdPartition(id, index))))
                .toList();
    }

    /** By topic and partition; nothing of topics that are gone. */
    private Collection<GroupFigures.Lag> lags(
            String group,
            Set<TopicIdPartition> read,
            List<GroupOffset> offsets,
            Set<TopicIdPartition> assigned,
            long nowMs) {
        Map<TopicIdPartition, Long> positions = new HashMap<>();
        read.forEach(id -> positions.put(id, NO_OFFSET));
        offsets.forEach(offset -> positions.put(offset.id(), offset.offset()));
        ClusterImage topics = image.get();
        Map<String, GroupFigures.Lag> lags = new TreeMap<>();
        positions.forEach((id, position) -> {
            TopicImage topic = topics.topic(id.topicId());
            if (topic != null) {
                GroupFigures.Lag lag = lag(group, topic.name(), id, position, assigned.contains(id), nowMs);
                lags.merge(topic.name() + " " + lag.partition(), lag, GroupFigures.Lag::plus);
            }
        });
        return lags.values();
    }

    private GroupFigures.Lag lag(
            String group, String topic, TopicIdPartition id, long position, boolean hasMember, long nowMs) {
        int partition = settings.get().ofPartitions() ? id.partition() : -1;
        EndHistory history = histories.get(id);
        long start = logStarts.getOrDefault(id, 0L);
        if (history == null || (position < 0 && history.end() > start) || position > history.end()) {
            return new GroupFigures.Lag(group, topic, partition, 0, 0, 1, 0, hasMember);
        }
        long next = Math.max(position, start);
        long firstUnread = isMarker.getOrDefault(new Position(id, position), false) ? position + 1 : position;
        return new GroupFigures.Lag(
                group,
                topic,
                partition,
                Math.max(0, history.end() - next),
                history.ageMs(next, nowMs),
                answered.contains(id) ? 0 : 1,
                position < 0 ? 0 : Math.max(0, start - firstUnread),
                hasMember);
    }

    private ShareGroupSample sample(GroupDescription group, long nowMs) {
        List<ShareGroupSample.Partition> partitions = new ArrayList<>();
        for (GroupOffset start : group.offsets()) {
            TopicImage topic = image.get().topic(start.id().topicId());
            EndHistory history = histories.get(start.id());
            if (topic != null) {
                partitions.add(new ShareGroupSample.Partition(
                        topic.name(),
                        start,
                        answered.contains(start.id()),
                        logStarts.getOrDefault(start.id(), 0L),
                        history == null ? -1 : history.end(),
                        offset -> history == null ? 0 : history.ageMs(offset, nowMs)));
            }
        }
        return new ShareGroupSample(group, partitions);
    }
}
