package io.lograft.torture.sim;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.Failures;
import io.lograft.client.core.PartitionView;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.v1.Acks;
import io.lograft.proto.v1.InitProducerRequest;
import io.lograft.proto.v1.InitProducerResponse;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import io.lograft.proto.v1.ProduceResult;
import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * A producer that behaves like Kafka's: it has five batches in flight from its first one on, and takes DUPLICATE_SEQUENCE for
 * success. Some of its attempts are corrupted, so that a leader refuses one batch and then sees the next. At times it takes a
 * new producer id, or pauses until its state has expired.
 */
@NullMarked
final class PipeliningWriter {
    private static final int WINDOW = 5;
    private static final int ATTEMPT_MS = 300;
    private static final long CALL_MS = 5_000;

    private final SimulatedClient client;
    private final AdminCalls calls;
    private final int number;
    private final TopicIdPartition id;
    private final Invariants invariants;
    private final SimRng rng;

    /** Unacknowledged batches of one record each, by sequence. */
    private final NavigableMap<Long, Pending> pending = new TreeMap<>();

    private long producerId;
    private long nextSequence;
    private long nextRecord;
    private long deadlineMs;
    private long acknowledged;
    private boolean sequenceLost;
    private boolean stopped;

    private static final class Pending {
        private final SentRecord record;

        /** Attempts that may have been written. */
        private int uncertain;

        Pending(SentRecord record) {
            this.record = record;
        }
    }

    PipeliningWriter(SimulatedClient client, int number, TopicIdPartition id, Invariants invariants) {
        this.client = client;
        this.calls = client.calls();
        this.number = number;
        this.id = id;
        this.invariants = invariants;
        this.rng = client.scheduler().rng("pipelining writer " + number);
    }

    void start() {
        client.loop().execute(() -> {
            client.metadata().beginWatching();
            client.whenDone(client.metadata().topic(Workload.TOPIC, CALL_MS), topic -> initProducer(), this::start);
        });
    }

    void stop() {
        stopped = true;
    }

    boolean isAnswered() {
        return pending.isEmpty();
    }

    long acknowledged() {
        return acknowledged;
    }

    private void initProducer() {
        client.whenDone(
                calls.call(
                        Rpc.INIT_PRODUCER,
                        InitProducerRequest.getDefaultInstance(),
                        InitProducerResponse::getError,
                        true,
                        CALL_MS),
                answer -> {
                    producerId = answer.reply().getProducerId();
                    nextSequence = 0;
                    sequenceLost = false;
                    if (producerId < 0) {
                        initProducer();
                    } else {
                        fillWindow();
                    }
                },
                this::initProducer);
    }

    private void fillWindow() {
        if (stopped) {
            return;
        }
        for (int i = 0; i < WINDOW; i++) {
            pending.put(nextSequence++, new Pending(new SentRecord(number, nextRecord++)));
        }
        deadlineMs = client.scheduler().nowMs() + Profile.DELIVERY_TIMEOUT_MS;
        attempt();
    }

    private void attempt() {
        PartitionView partition = client.metadata().view().partition(id);
        Address leader = partition == null || !partition.hasLeader()
                ? null
                : client.metadata().view().address(partition.leader());
        if (partition == null || leader == null) {
            client.loop().schedule(ATTEMPT_MS, this::afterAttempt);
            return;
        }
        Responses responses = new Responses();
        Link<ProduceRequest> link = client.net().open(leader, Rpc.PRODUCE, responses, client.loop());
        pending.forEach((sequence, batch) -> {
            batch.uncertain++;
            link.send(request(sequence, batch.record, partition.leaderEpoch()));
        });
        client.loop().schedule(ATTEMPT_MS, () -> {
            responses.abandoned = true;
            link.closeWithError(ErrorCode.TIMED_OUT, "the attempt is over");
            afterAttempt();
        });
    }

    private void afterAttempt() {
        if (pending.isEmpty()) {
            long pauseMs = rng.chance(20) ? Profile.PRODUCER_EXPIRATION_MS + 1_000 : 1;
            client.loop().schedule(pauseMs, rng.chance(500) ? this::initProducer : this::fillWindow);
        } else if (sequenceLost || client.scheduler().nowMs() >= deadlineMs) {
            for (Pending batch : pending.values()) {
                ErrorCode code = batch.uncertain > 0 ? ErrorCode.UNKNOWN_OUTCOME : ErrorCode.TIMED_OUT;
                invariants.onGivenUp(id, batch.record, new LograftException(code, "not acknowledged"));
            }
            pending.clear();
            initProducer();
        } else {
            client.metadata().hedge();
            attempt();
        }
    }

    private ProduceRequest request(long sequence, SentRecord record, int leaderEpoch) {
        BatchBuilder builder = new BatchBuilder(256, 1_024);
        builder.tryAppend(
                record.timestampMs(client.loop().clock().wallMs()),
                record.keyBytes(),
                record.value(),
                record.headers());
        ByteBuffer batch = builder.build(producerId, (short) 0, (int) sequence);
        if (rng.chance(80)) {
            batch.putInt(BatchLayout.CRC, ~batch.getInt(BatchLayout.CRC));
        }
        return ProduceRequest.newBuilder()
                .setCorrelationId(sequence)
                .setAcks(Acks.ACKS_ALL)
                .setTimeoutMs(ATTEMPT_MS)
                .addBatches(PartitionBatch.newBuilder()
                        .setTopicId(ByteString.copyFrom(id.topicId().toBytes()))
                        .setPartition(id.partition())
                        .setLeaderEpoch(leaderEpoch)
                        .setBatch(ByteString.copyFrom(batch)))
                .build();
    }

    private void onResult(ProduceResult result) {
        long sequence = result.getCorrelationId();
        Pending batch = Objects.requireNonNull(pending.get(sequence), "a batch was answered twice");
        ErrorCode code = Failures.code(result.getError());
        switch (code) {
            case NONE, DUPLICATE_SEQUENCE -> {
                pending.remove(sequence);
                acknowledged++;
                invariants.onAcknowledged(id, code == ErrorCode.NONE ? result.getBaseOffset() : -1, batch.record);
            }
            case OUT_OF_ORDER_SEQUENCE -> {
                batch.uncertain--;
                sequenceLost |= sequence == pending.firstKey();
            }
            case CORRUPT_BATCH, NOT_ENOUGH_REPLICAS, THROTTLED, DISK_FULL, UNKNOWN_LEADER_EPOCH -> batch.uncertain--;
            default -> client.metadata().hedge();
        }
    }

    /** The responses to one attempt. Its timer ends it, also if the connection breaks earlier. */
    private final class Responses implements LinkHandler<ProduceResponse> {
        private boolean abandoned;

        @Override
        public void onMessage(ProduceResponse response) {
            if (!abandoned) {
                response.getResultsList().forEach(PipeliningWriter.this::onResult);
            }
        }

        @Override
        public void onReady() {}

        @Override
        public void onClosed(Closed cause) {}
    }
}
