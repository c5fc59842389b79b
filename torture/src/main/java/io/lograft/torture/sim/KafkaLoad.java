package io.lograft.torture.sim;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.torture.sim.kafka.ClientRelease;
import io.lograft.torture.sim.kafka.LogFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** The Kafka clients of a {@link Workload}: idempotent producers, a tailing consumer, and one that seeks back and pauses. */
@NullMarked
final class KafkaLoad {
    private static final int WRITERS = 3;

    private final SimulatedCluster cluster;
    private final Invariants invariants;
    private final KafkaHosts hosts;
    private final List<KafkaWriter> writers = new ArrayList<>();
    private final KafkaReader tailing;
    private final KafkaReader restless;
    private List<TopicIdPartition> partitions = List.of();

    KafkaLoad(SimulatedCluster cluster, Invariants invariants, KafkaHosts hosts) {
        this.cluster = cluster;
        this.invariants = invariants;
        this.hosts = hosts;
        LogFacts facts = hosts.facts(invariants::end, invariants::isDeleted);
        this.tailing = new KafkaReader(
                hosts.add("kafka reader", ClientRelease.KAFKA_3_9, ClientRelease.KAFKA_4_3),
                List.of(Workload.TOPIC, ShortLivedTopic.NAME),
                false,
                facts,
                invariants::onRead);
        this.restless = new KafkaReader(
                hosts.add("restless kafka reader", ClientRelease.values()),
                List.of(Workload.TOPIC),
                false,
                facts,
                invariants::onRead);
    }

    /** @param firstWriter the lowest number that no other writer has */
    void start(TopicId topic, int partitionCount, int firstWriter) {
        partitions = partitionsOf(topic, partitionCount);
        for (int i = 0; i < WRITERS; i++) {
            writers.add(new KafkaWriter(
                    hosts.add("kafka writer" + i, ClientRelease.values()),
                    firstWriter + i,
                    partitions,
                    cluster.profile(),
                    invariants));
        }
        writers.forEach(KafkaWriter::start);
        tailing.start(List.of());
        restless.start(partitions);
        if (cluster.profile().hasTimeouts()) {
            cluster.scheduler()
                    .schedule(
                            cluster.scheduler().rng("kafka load").between(1_000, 40_000),
                            "a writer idles",
                            () -> writers.get(0).beSilent(Profile.PRODUCER_EXPIRATION_MS + 1_000));
        }
    }

    static List<TopicIdPartition> partitionsOf(TopicId topic, int count) {
        return IntStream.range(0, count)
                .mapToObj(index -> new TopicIdPartition(topic, index))
                .toList();
    }

    void beSilent(long forMs) {
        writers.forEach(writer -> writer.beSilent(forMs));
    }

    void stopWriting() {
        writers.forEach(KafkaWriter::stop);
        restless.calm();
    }

    LongStream acknowledgedByWriter() {
        return writers.stream().mapToLong(KafkaWriter::acknowledged);
    }

    boolean isAnswered() {
        return writers.stream().allMatch(KafkaWriter::isAnswered);
    }

    boolean hasReadAll() {
        TopicId drafts = invariants.topicNamed(ShortLivedTopic.NAME);
        return tailing.hasRead(partitions)
                && restless.hasRead(partitions)
                && drafts != null
                && tailing.hasRead(partitionsOf(drafts, ShortLivedTopic.PARTITIONS));
    }

    long read() {
        return tailing.read() + restless.read();
    }
}
