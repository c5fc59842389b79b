package io.lograft.gateway;

import io.lograft.base.Clock;
import io.lograft.base.Rng;
import io.lograft.base.TopicId;
import io.lograft.client.core.PartitionView;
import io.lograft.client.core.ProducerCore;
import io.lograft.client.core.TopicView;
import io.lograft.metadata.op.SchemaConfigs;
import io.lograft.proto.v1.PublishRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;

/** The producer in whose batches the small publish streams of one identity meet. Owned by their loop. */
@NullMarked
final class SmallStreams {
    /**
     * No records are taken while one has waited for this long. A batch expires as a whole, so the producer's timeout is longer by as
     * much, and no record fails early because of an older one.
     */
    static final long LATE_MS = 1_000;

    /** A stream with more unacknowledged fills batches by itself. */
    private static final long WAITING_BYTES_MAX = 32 << 10;

    /** How long records go to one partition. The producer would stay there until a batch's worth has come, which can take minutes. */
    private static final long TURN_MS = 20;

    /** A partition gets no further turns while it has a request of this age, so that it holds up few streams. */
    private static final long STUCK_MS = 2 * TURN_MS;

    private record Sent(TopicId topic, int partition, long atMs) {}

    private final ProducerCore producer;
    private final Clock clock;
    private final Rng rng;

    /** The undecided requests, the oldest first. */
    private final Map<Statuses, Sent> sent = new LinkedHashMap<>();

    private int turn;
    private long turnEndMs = Long.MIN_VALUE;

    SmallStreams(ProducerCore producer, Clock clock, Rng rng) {
        this.producer = producer;
        this.clock = clock;
        this.rng = rng;
    }

    /**
     * Whether these records may share batches. They must not depend on order, because they are still written after their stream is
     * cancelled. The leader must have no reason to refuse them that the gateway cannot see, such as a schema or its own clock.
     *
     * @param waitingBytes what their stream has unacknowledged, including them
     */
    static boolean mayShare(List<PublishRecord> records, TopicView topic, long waitingBytes) {
        return waitingBytes <= WAITING_BYTES_MAX
                && topic.partitions().size() > 1
                && !SchemaConfigs.isValidated(topic.configs())
                && records.stream()
                        .noneMatch(record -> record.hasKey() || record.hasPartition() || record.hasTimestampMs());
    }

    boolean isLate() {
        return !sent.isEmpty()
                && clock.monotonicMs() - sent.values().iterator().next().atMs() >= LATE_MS;
    }

    /** The caller calls {@link #onDecided} when all statuses are. */
    void send(List<PublishRecord> records, TopicView topic, Statuses statuses) {
        int partition = partition(topic);
        sent.put(statuses, new Sent(topic.id(), partition, clock.monotonicMs()));
        new RecordSender(producer, topic, clock, partition).send(records, statuses);
    }

    void onDecided(Statuses statuses) {
        sent.remove(statuses);
    }

    void close() {
        producer.close();
    }

    private int partition(TopicView topic) {
        long nowMs = clock.monotonicMs();
        if (nowMs >= turnEndMs) {
            turn = rng.nextInt(Integer.MAX_VALUE);
            turnEndMs = nowMs + TURN_MS;
        }
        return choose(topic.partitions(), turn % topic.partitions().size(), index -> isStuck(topic.id(), index, nowMs));
    }

    private boolean isStuck(TopicId topic, int partition, long nowMs) {
        return sent.values().stream()
                .takeWhile(request -> nowMs - request.atMs() >= STUCK_MS)
                .anyMatch(request ->
                        request.partition() == partition && request.topic().equals(topic));
    }

    /** From {@code first} on, a partition that takes writes, and preferably one that is not stuck. */
    static int choose(List<PartitionView> partitions, int first, IntPredicate stuck) {
        int fallback = -1;
        for (int i = 0; i < partitions.size(); i++) {
            PartitionView candidate = partitions.get((first + i) % partitions.size());
            // Only a partition below its minimum ISR has eligible leader replicas.
            if (candidate.hasLeader() && candidate.elr().isEmpty()) {
                if (!stuck.test(candidate.partition())) {
                    return candidate.partition();
                }
                fallback = fallback < 0 ? candidate.partition() : fallback;
            }
        }
        return fallback < 0 ? first : fallback;
    }
}
