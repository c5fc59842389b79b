package io.lograft.server.lag;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Net;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.partition.EndOffsets;
import io.lograft.broker.queue.window.StoredWindows;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSummary;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.v1.QueuePartition;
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

/**
 * Looks every ten seconds at the groups that this node coordinates: first at their offsets, one group after the other, then
 * at where the partitions end. Owned by its loop.
 */
public final class GroupLag {
    static final long INTERVAL_MS = 10_000;

    /** Offsets of all groups that are held during a look. */
    private static final int OFFSETS_MAX = 100_000;

    private final GroupCoordinator coordinator;
    private final Supplier<ClusterImage> image;
    private final EndOffsets ends;
    private final EventLoop loop;
    private final Supplier<LagSettings> settings;
    private final Consumer<GroupFigures> figures;
    private final Map<TopicIdPartition, EndHistory> histories = new HashMap<>();
    private final Map<TopicIdPartition, Long> logStarts = new HashMap<>();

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
        private final Map<String, GroupDescription> queues = new LinkedHashMap<>();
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
            if (groups.get(looked).type() == GroupType.SHARE) {
                coordinator.describe(
                        group,
                        answer(
                                queue -> {
                                    queues.put(group, queue);
                                    take(group, queue.offsets());
                                },
                                () -> take(group, List.of())));
                return;
            }
            coordinator.fetchOffsets(
                    group, List.of(), answer(found -> take(group, found), () -> take(group, List.of())));
        }

        private void take(String group, List<GroupOffset> found) {
            lags += settings.get().ofPartitions()
                    ? found.size()
                    : (int) found.stream()
                            .map(one -> one.id().topicId())
                            .distinct()
                            .count();
            offsets += found.size();
            if (lags > settings.get().lagsMax() || offsets > OFFSETS_MAX) {
                askForEnds();
                return;
            }
            committed.put(group, found);
            looked++;
            next();
        }

        private void askForEnds() {
            Set<TopicIdPartition> partitions = new HashSet<>();
            committed.values().forEach(found -> found.forEach(offset -> partitions.add(offset.id())));
            histories.keySet().retainAll(partitions);
            logStarts.keySet().retainAll(partitions);
            ends.ask(
                    image.get(),
                    partitions,
                    ask -> ask.setLatest(true),
                    found -> ends.ask(image.get(), found.keySet(), ask -> ask.setEarliest(true), starts -> {
                        logStarts.putAll(starts);
                        finish(found);
                    }));
        }

        private void finish(Map<TopicIdPartition, Long> found) {
            long nowMs = loop.clock().monotonicMs();
            found.forEach((id, end) ->
                    histories.computeIfAbsent(id, fresh -> new EndHistory()).note(end, nowMs));
            List<GroupFigures.Lag> all = new ArrayList<>();
            List<GroupFigures.Queue> waiting = new ArrayList<>();
            committed.forEach((group, ofGroup) -> {
                GroupDescription queue = queues.get(group);
                if (queue == null) {
                    all.addAll(lags(group, ofGroup, nowMs));
                } else {
                    waiting.addAll(figures(queue, nowMs));
                }
            });
            Map<String, Integer> members = new LinkedHashMap<>();
            groups.subList(0, looked).forEach(group -> members.put(group.group(), group.members()));
            figures.accept(new GroupFigures(groups.size(), members, all, groups.size() - looked, waiting));
            start();
        }
    }

    /** By topic and partition; nothing of topics that are gone, and of partitions whose leader never answered. */
    private Collection<GroupFigures.Lag> lags(String group, List<GroupOffset> offsets, long nowMs) {
        ClusterImage topics = image.get();
        Map<String, GroupFigures.Lag> lags = new TreeMap<>();
        for (GroupOffset offset : offsets) {
            TopicImage topic = topics.topic(offset.id().topicId());
            EndHistory history = histories.get(offset.id());
            if (topic != null && history != null) {
                int partition = settings.get().ofPartitions() ? offset.id().partition() : -1;
                long next = Math.max(offset.offset(), logStarts.getOrDefault(offset.id(), 0L));
                lags.merge(
                        topic.name() + " " + partition,
                        new GroupFigures.Lag(
                                group,
                                topic.name(),
                                partition,
                                Math.max(0, history.end() - next),
                                history.ageMs(next, nowMs)),
                        GroupFigures.Lag::plus);
            }
        }
        return lags.values();
    }

    private List<GroupFigures.Queue> figures(GroupDescription queue, long nowMs) {
        long wallMs = loop.clock().wallMs();
        boolean hasWorkers = !queue.members().isEmpty();
        Map<String, List<QueuePartition>> partitions = new TreeMap<>();
        Map<String, Long> oldestMs = new HashMap<>();
        for (GroupOffset start : queue.offsets()) {
            TopicImage topic = image.get().topic(start.id().topicId());
            EndHistory history = histories.get(start.id());
            if (topic != null && history != null) {
                ShareWindow window =
                        StoredWindows.parse(queue.claims().getOrDefault(start.id(), ShareClaim.getDefaultInstance()));
                long logStart = logStarts.getOrDefault(start.id(), 0L);
                partitions
                        .computeIfAbsent(topic.name(), first -> new ArrayList<>())
                        .add(StoredWindows.describe(start.offset(), window, logStart, history.end(), hasWorkers, wallMs)
                                .build());
                StoredWindows.Oldest oldest = StoredWindows.oldest(start.offset(), window, hasWorkers, wallMs);
                // A delay or a backoff does not count as waiting.
                oldestMs.merge(
                        topic.name(),
                        Math.min(wallMs - oldest.dueMs(), history.ageMs(Math.max(logStart, oldest.offset()), nowMs)),
                        Math::max);
            }
        }
        return partitions.entrySet().stream()
                .map(topic -> new GroupFigures.Queue(
                        queue.group(), topic.getKey(), topic.getValue(), oldestMs.getOrDefault(topic.getKey(), 0L)))
                .toList();
    }
}
