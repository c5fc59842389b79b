package io.lograft.torture.sim;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.torture.sim.kafka.ClientHost;
import io.lograft.torture.sim.kafka.LogFacts;
import io.lograft.torture.sim.kafka.SessionConsumer;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** As {@link Reader}, over Kafka's protocol. Pausing a partition removes it from its fetch session. */
@NullMarked
final class KafkaReader implements SessionConsumer.Reader {
    /** Checks a batch that was read from this position. */
    interface Check {
        void onRead(TopicIdPartition partition, long position, RecordBatch batch);
    }

    private final ClientHost host;
    private final LogFacts facts;
    private final Check check;
    private final SessionConsumer consumer;
    private @Nullable TopicIdPartition paused;
    private boolean restless;
    private long read;

    KafkaReader(ClientHost host, List<String> topics, boolean readCommitted, LogFacts facts, Check check) {
        this.host = host;
        this.facts = facts;
        this.check = check;
        this.consumer = new SessionConsumer(host, topics, readCommitted, facts, this);
    }

    /** Now and then it pauses one of these partitions, or goes back in it; there may be none. */
    void start(List<TopicIdPartition> revisited) {
        consumer.start();
        restless = !revisited.isEmpty();
        host.loop().execute(() -> fidget(revisited));
    }

    /** From now on it only reads forward. */
    void calm() {
        restless = false;
    }

    boolean hasRead(List<TopicIdPartition> partitions) {
        return partitions.stream().allMatch(partition -> consumer.position(partition) >= facts.end(partition));
    }

    long read() {
        return read;
    }

    private void fidget(List<TopicIdPartition> partitions) {
        paused = null;
        if (!restless) {
            return;
        }
        SimRng rng = host.rng();
        TopicIdPartition partition = partitions.get(rng.nextInt(partitions.size()));
        if (rng.chance(500)) {
            paused = partition;
        } else {
            consumer.seek(partition, Math.max(0, consumer.position(partition) - rng.nextInt(200)));
        }
        host.loop().schedule(rng.between(20, 1_500), () -> fidget(partitions));
    }

    @Override
    public void onBatch(TopicIdPartition partition, long position, RecordBatch batch) {
        check.onRead(partition, position, batch);
        read += batch.recordCount();
    }

    @Override
    public boolean wants(TopicIdPartition partition) {
        return !partition.equals(paused);
    }
}
