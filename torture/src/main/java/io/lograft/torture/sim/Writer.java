package io.lograft.torture.sim;

import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.client.core.ProducerCore;
import io.lograft.client.core.RecordCallback;
import io.lograft.client.core.TopicView;

/** Sends numbered records to all partitions of a topic, in bursts, and tells the invariants what was acknowledged. */
final class Writer {
    private static final long TOPIC_MS = 60_000;
    private static final long QUIET_MS = 1_000;
    private static final int QUIET_EVERY = 5;
    private static final int LONG_BURSTS_PER_MILLE = 40;
    private static final int LONG_BURST_RECORDS_MAX = 100;

    private final SimulatedClient client;
    private final int number;
    private final String topicName;
    private final Invariants invariants;
    private final ProducerCore producer;
    private final SimRng rng;
    private boolean stopped;
    private long silentUntilMs;
    private long sent;
    private long acknowledged;
    private long failed;

    Writer(SimulatedClient client, int number, String topicName, Invariants invariants) {
        this.client = client;
        this.number = number;
        this.topicName = topicName;
        this.invariants = invariants;
        this.rng = client.scheduler().rng("writer " + number);
        this.producer = client.producer();
    }

    /** The topic is there; if it is deleted and made again, the writer goes on with the new one. */
    void start() {
        client.loop()
                .execute(() -> client.metadata().topic(topicName, TOPIC_MS).whenComplete((found, why) -> {
                    if (why != null) {
                        throw new IllegalStateException("the topic is not found", why);
                    }
                    client.loop().run(this::burst);
                }));
    }

    void stop() {
        stopped = true;
    }

    /** Writes nothing for so long. */
    void beSilent(long forMs) {
        silentUntilMs = client.scheduler().nowMs() + forMs;
    }

    boolean isAnswered() {
        return acknowledged + failed == sent;
    }

    long acknowledged() {
        return acknowledged;
    }

    private void burst() {
        if (stopped) {
            return;
        }
        TopicView topic = client.metadata().view().topic(topicName);
        long nowMs = client.scheduler().nowMs();
        if (topic != null && nowMs >= silentUntilMs && !isQuiet(nowMs)) {
            int partition = rng.nextInt(topic.partitions().size());
            boolean room = true;
            for (int i = burstRecords(); i > 0 && room; i--) {
                room = send(topic, partition);
            }
        }
        client.loop().schedule(rng.between(2, 120), this::burst);
    }

    /** Only a long burst leaves batches waiting once enough has been acknowledged for them to be merged. */
    private int burstRecords() {
        boolean isLong = Merging.isOn(client.scheduler().seed()) && rng.chance(LONG_BURSTS_PER_MILLE);
        return 1 + rng.nextInt(isLong ? LONG_BURST_RECORDS_MAX : 5);
    }

    /** Now and then nobody writes, so that replicas agree for once. */
    static boolean isQuiet(long nowMs) {
        return nowMs / QUIET_MS % QUIET_EVERY == 0;
    }

    /** Whether there was room for the record. */
    private boolean send(TopicView topic, int partition) {
        SentRecord record = new SentRecord(number, sent);
        boolean taken = producer.accumulator()
                .tryAppend(
                        topic,
                        partition,
                        record.timestampMs(client.loop().clock().wallMs()),
                        record.keyBytes(),
                        record.value(),
                        record.headers(),
                        new Told(record, new TopicIdPartition(topic.id(), partition)));
        sent += taken ? 1 : 0;
        return taken;
    }

    private final class Told implements RecordCallback {
        private final SentRecord record;
        private final TopicIdPartition id;

        private Told(SentRecord record, TopicIdPartition id) {
            this.record = record;
            this.id = id;
        }

        @Override
        public void onAcknowledged(TopicPartition partition, long offset) {
            acknowledged++;
            invariants.onAcknowledged(id, offset, record);
        }

        @Override
        public void onFailed(LograftException why) {
            failed++;
            invariants.onGivenUp(id, record, why);
        }
    }
}
