package io.lograft.features.queues.delivery;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.partition.EndOffsets;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.internal.v1.ShareStart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Asks the leaders of a topic where a new queue begins, if that is not at the earliest record. Thread-safe; a search runs on its partition's loop. */
final class QueueStarts {
    private record Key(String group, TopicId topic) {}

    private final Map<Key, QueueLeadership> searching = new ConcurrentHashMap<>();

    /** Whether this window is the one that searches for its queue and topic on this node. The others find the result at the coordinator. */
    boolean takeTurn(QueueLeadership led) {
        return searching
                .computeIfAbsent(new Key(led.group, led.id.topicId()), free -> led)
                .equals(led);
    }

    void endTurn(QueueLeadership led) {
        searching.remove(new Key(led.group, led.id.topicId()), led);
    }

    /** Gives the start of every partition in order, or only that of the window's own; none if a leader has not answered. */
    static void find(QueueLeadership led, String reset, boolean wholeTopic, Consumer<List<ShareStart>> then) {
        ClusterImage image = led.node().image();
        TopicImage topic = image.topic(led.id.topicId());
        if (topic == null) {
            then.accept(List.of());
            return;
        }
        List<TopicIdPartition> all = (wholeTopic
                        ? IntStream.range(0, topic.partitions().size())
                        : IntStream.of(led.id.partition()))
                .mapToObj(index -> new TopicIdPartition(topic.id(), index))
                .toList();
        EndOffsets leaders = new EndOffsets(led.node().net(), led.loop());
        leaders.ask(image, all, ask -> ask.setLatest(true), ends -> {
            if (!reset.startsWith(QueueSettings.BY_DURATION)) {
                then.accept(starts(topic, all, ends, ends));
                return;
            }
            long ageMs = Duration.parse(reset.substring(QueueSettings.BY_DURATION.length()))
                    .toMillis();
            leaders.ask(
                    image,
                    all,
                    ask -> ask.setTimestampMs(Math.max(0, led.nowMs() - ageMs)),
                    found -> then.accept(starts(topic, all, found, ends)));
        });
    }

    /** A partition in which no record was found begins at its end. */
    private static List<ShareStart> starts(
            TopicImage topic,
            List<TopicIdPartition> all,
            Map<TopicIdPartition, Long> found,
            Map<TopicIdPartition, Long> ends) {
        if (found.size() < all.size() || ends.size() < all.size()) {
            return List.of();
        }
        return all.stream()
                .map(id -> ShareStart.newBuilder()
                        .setOffset(
                                found.getOrDefault(id, -1L) < 0
                                        ? ends.getOrDefault(id, 0L)
                                        : found.getOrDefault(id, 0L))
                        .setLeaderEpoch(topic.partition(id.partition()).leaderEpoch())
                        .build())
                .toList();
    }
}
