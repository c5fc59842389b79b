package io.lograft.torture.load;

import io.lograft.base.Clock;
import io.lograft.base.TopicPartition;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.client.core.PositionLostException;
import io.lograft.testkit.tls.ClientAccess;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Numbered records in a topic that may lose the newest of them, when each was acknowledged, and a reader that follows and
 * is told where the log was cut below its place. Used by one thread.
 */
public final class FollowedStream implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration READ_BACK_IDLE = Duration.ofSeconds(3);
    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(30);

    private final LograftClient client;
    private final String topic;
    private final int partitions;
    private final NumberedSender.Target target;
    private final Clock clock;
    private final Consumer follower;

    /** By partition and number of the record: what is written after a cut has the offsets of what is gone. */
    private final List<Map<Long, Acknowledged>> acknowledged = new ArrayList<>();

    /** Where the follower's next record was due, by partition, and to which place it was sent back. */
    private final Map<Integer, Long> followed = new HashMap<>();

    private final Map<Integer, Long> sentBack = new HashMap<>();
    private NumberedSender sender;
    private long next;

    /** Where a record was acknowledged, and when. */
    private record Acknowledged(long offset, long atNs) {}

    /**
     * What one cut took.
     *
     * @param records acknowledged and gone
     * @param oldestMs how long before the cut the oldest of them had been acknowledged; 0 if none is gone
     * @param told partitions in which the reader was told that the log was cut below its place
     * @param violations what must not be
     */
    public record Loss(long records, long oldestMs, int told, List<String> violations) {}

    public FollowedStream(ClientAccess access, String topic, int partitions, int ratePerSecond, Clock clock) {
        this.client = access.connect();
        this.topic = topic;
        this.partitions = partitions;
        this.target = new NumberedSender.Target(topic, partitions, ratePerSecond);
        this.clock = clock;
        for (int i = 0; i < partitions; i++) {
            acknowledged.add(new ConcurrentHashMap<>());
        }
        this.follower = client.consumer(ConsumerConfig.defaults().with(ConsumerConfig.AUTO_OFFSET_RESET, "none"));
        List<TopicPartition> all = follower.partitionsOf(topic);
        follower.assign(all);
        all.forEach(partition -> follower.seek(partition, 0));
    }

    /** Begins to send, with a producer that knows nothing of the last one. */
    public void start() {
        sender = new NumberedSender(
                client.producer(),
                target,
                next,
                clock,
                (partition, number, offset) ->
                        acknowledged.get(partition).put(number, new Acknowledged(offset, clock.monotonicNs())));
        sender.start();
    }

    /** Sends nothing more, and waits until every record has its outcome. */
    public void stop() {
        next = sender.stop(CLOSE_LIMIT);
    }

    /** Reads what comes for so long. */
    public void follow(long ms) {
        long end = clock.monotonicMs() + ms;
        while (clock.monotonicMs() < end) {
            try {
                for (ConsumerRecord record : follower.poll(POLL)) {
                    followed.put(record.partition().partition(), record.offset() + 1);
                }
            } catch (PositionLostException cut) {
                sentBack.put(cut.partition().partition(), cut.validOffset());
                follower.seek(cut.partition(), cut.validOffset());
            }
        }
    }

    /** Whether every partition has an acknowledgement after this moment. */
    public boolean isServedSince(long ns) {
        return acknowledged.stream()
                .allMatch(all -> !all.isEmpty() && all.values().stream().anyMatch(each -> each.atNs() > ns));
    }

    /**
     * Reads everything, and holds it against what was acknowledged; after {@link #stop}. What is gone is forgotten.
     *
     * @param cutNs when the power was about to be cut; some acknowledgements were still on their way
     * @param backNs when it was back
     * @param followedBefore what {@link #followed} was when the power was cut
     */
    public Loss judge(long cutNs, long backNs, Map<Integer, Long> followedBefore) {
        List<Map<Long, Long>> found = readBack();
        List<String> violations = new ArrayList<>();
        long records = 0;
        long oldestNs = cutNs;
        for (int partition = 0; partition < partitions; partition++) {
            Map<Long, Acknowledged> gone = gone(partition, found.get(partition));
            records += gone.size();
            for (Map.Entry<Long, Acknowledged> each : gone.entrySet()) {
                oldestNs = Math.min(oldestNs, each.getValue().atNs());
                if (each.getValue().atNs() > backNs) {
                    violations.add("partition " + partition + ": record " + each.getKey()
                            + " was acknowledged after the power was back, and is gone");
                }
            }
            judgeReader(partition, gone, followedBefore.getOrDefault(partition, 0L), violations);
        }
        int told = sentBack.size();
        sentBack.clear();
        return new Loss(records, TimeUnit.NANOSECONDS.toMillis(cutNs - oldestNs), told, violations);
    }

    private Map<Long, Acknowledged> gone(int partition, Map<Long, Long> found) {
        Map<Long, Acknowledged> gone = new HashMap<>();
        acknowledged.get(partition).forEach((number, each) -> {
            if (!number.equals(found.get(each.offset()))) {
                gone.put(number, each);
            }
        });
        acknowledged.get(partition).keySet().removeAll(gone.keySet());
        return gone;
    }

    /** Who has read a record that is gone must have been sent back to it, or before it. */
    private void judgeReader(int partition, Map<Long, Acknowledged> gone, long followedTo, List<String> violations) {
        Long back = sentBack.get(partition);
        long cutAt =
                gone.values().stream().mapToLong(Acknowledged::offset).min().orElse(Long.MAX_VALUE);
        if (followedTo > cutAt && (back == null || back > cutAt)) {
            violations.add(
                    "partition " + partition + ": the reader had read up to " + followedTo + ", the log was cut at "
                            + cutAt + ", and it was " + (back == null ? "not told" : "sent back to " + back));
        }
    }

    /** Where the follower is, by partition. */
    public Map<Integer, Long> followed() {
        return Map.copyOf(followed);
    }

    /** The number of the record at each offset, by partition. */
    private List<Map<Long, Long>> readBack() {
        List<Map<Long, Long>> found = new ArrayList<>();
        for (int i = 0; i < partitions; i++) {
            found.add(new HashMap<>());
        }
        ConsumerConfig config = ConsumerConfig.defaults().with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest");
        try (Consumer consumer = client.consumer(config)) {
            consumer.assign(consumer.partitionsOf(topic));
            for (ConsumerRecord record : consumer.records(READ_BACK_IDLE)) {
                long number = ByteBuffer.wrap(record.value()).getLong();
                found.get(record.partition().partition()).put(record.offset(), number);
            }
        }
        return found;
    }

    @Override
    public void close() {
        follower.close();
        client.close();
    }
}
