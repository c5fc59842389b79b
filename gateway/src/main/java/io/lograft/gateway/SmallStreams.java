package io.lograft.gateway;

import io.lograft.base.Clock;
import io.lograft.base.Rng;
import io.lograft.client.core.PartitionView;
import io.lograft.client.core.ProducerCore;
import io.lograft.client.core.TopicView;
import io.lograft.metadata.op.SchemaConfigs;
import io.lograft.proto.v1.PublishRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    private final ProducerCore producer;
    private final Clock clock;
    private final Rng rng;

    /** When each undecided request was sent, the oldest first. */
    private final Map<Statuses, Long> sentMs = new LinkedHashMap<>();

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
        return !sentMs.isEmpty()
                && clock.monotonicMs() - sentMs.values().iterator().next() >= LATE_MS;
    }

    /** The caller calls {@link #onDecided} when all statuses are. */
    void send(List<PublishRecord> records, TopicView topic, Statuses statuses) {
        sentMs.put(statuses, clock.monotonicMs());
        new RecordSender(producer, topic, clock, partition(topic)).send(records, statuses);
    }

    void onDecided(Statuses statuses) {
        sentMs.remove(statuses);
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
        List<PartitionView> partitions = topic.partitions();
        int first = turn % partitions.size();
        for (int i = 0; i < partitions.size(); i++) {
            int candidate = (first + i) % partitions.size();
            if (partitions.get(candidate).hasLeader()) {
                return candidate;
            }
        }
        return first;
    }
}
