package io.lograft.torture.sim;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.torture.sim.kafka.BatchSender;
import io.lograft.torture.sim.kafka.ClientHost;
import io.lograft.torture.sim.kafka.Delivery;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.NullMarked;

/** As {@link Writer}, over Kafka's protocol. Some bursts are a backlog of large batches, whose requests the broker starts in groups. */
@NullMarked
final class KafkaWriter {
    private static final int UNANSWERED_MAX = 60;
    private static final RecordHeader PADDING = new RecordHeader("padding", new byte[8 << 10]);
    private static final long BACKLOG_AGE_MS = 200;

    private final ClientHost host;
    private final int number;
    private final List<TopicIdPartition> partitions;
    private final Invariants invariants;
    private final BatchSender producer;
    private final SimRng rng;
    private boolean stopped;
    private long silentUntilMs;
    private long sent;
    private long acknowledged;
    private int unanswered;

    KafkaWriter(
            ClientHost host, int number, List<TopicIdPartition> partitions, Profile profile, Invariants invariants) {
        this.host = host;
        this.number = number;
        this.partitions = partitions;
        this.invariants = invariants;
        this.producer = BatchSender.start(host, Workload.TOPIC, profile.deliveryTimeoutMs());
        this.rng = host.rng();
    }

    void start() {
        host.loop().execute(this::burst);
    }

    void stop() {
        stopped = true;
    }

    void beSilent(long forMs) {
        silentUntilMs = Math.max(silentUntilMs, host.nowMs() + forMs);
    }

    boolean isAnswered() {
        return unanswered == 0;
    }

    long acknowledged() {
        return acknowledged;
    }

    private void burst() {
        if (stopped) {
            return;
        }
        if (host.nowMs() >= silentUntilMs && !Writer.isQuiet(host.nowMs()) && unanswered < UNANSWERED_MAX) {
            boolean backlog = rng.chance(10);
            TopicIdPartition usual = anyPartition();
            for (int i = backlog ? 12 : 1 + rng.nextInt(6); i > 0; i--) {
                send(backlog || rng.chance(700) ? usual : anyPartition(), backlog);
            }
        }
        host.loop().schedule(rng.between(2, 500), this::burst);
    }

    private TopicIdPartition anyPartition() {
        return partitions.get(rng.nextInt(partitions.size()));
    }

    private void send(TopicIdPartition id, boolean backlog) {
        BatchBuilder builder = new BatchBuilder(256, Integer.MAX_VALUE);
        List<SentRecord> records = new ArrayList<>();
        long timestampMs = host.loop().clock().wallMs() - (backlog ? BACKLOG_AGE_MS : 0);
        for (int i = backlog ? 0 : rng.nextInt(3); i >= 0; i--) {
            SentRecord record = new SentRecord(number, sent++);
            List<RecordHeader> headers = new ArrayList<>(record.headers());
            if (backlog) {
                headers.add(PADDING);
            }
            builder.tryAppend(timestampMs, record.keyBytes(), record.value(), headers);
            records.add(record);
        }
        unanswered++;
        producer.send(id.partition(), builder, new Delivery() {
            @Override
            public void onAcknowledged(long baseOffset) {
                unanswered--;
                acknowledged += records.size();
                for (int i = 0; i < records.size(); i++) {
                    invariants.onAcknowledged(id, baseOffset + i, records.get(i));
                }
            }

            @Override
            public void onFailed(Errors error) {
                unanswered--;
                records.forEach(record -> invariants.onExpired(id, record));
            }
        });
    }
}
