package io.lograft.torture.sim.kafka;

import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.torture.sim.kafka.PartitionQueue.Batch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * An idempotent producer for one topic, with {@code acks=all} and five requests in flight to each broker. It retries until the delivery
 * timeout. When a gap in its sequences is final, it continues with the next epoch (KIP-360), or fails the batch in a transaction.
 */
public final class BatchSender {
    private static final long TICK_MS = 20;

    /** Below the client's timeout, so that some requests time out in the broker. */
    private static final int BROKER_TIMEOUT_MS = BrokerConnection.REQUEST_TIMEOUT_MS / 2;

    private record Attempt(Route route, PartitionQueue queue, Batch batch, short epoch) {}

    private final ClientHost host;
    private final ClusterView cluster;
    private final @Nullable String transactionalId;
    private final long deliveryTimeoutMs;
    private final Map<Integer, PartitionQueue> queues = new TreeMap<>();
    private long producerId = -1;
    private short epoch;
    private boolean ticking;

    BatchSender(ClientHost host, ClusterView cluster, @Nullable String transactionalId, long deliveryTimeoutMs) {
        this.host = host;
        this.cluster = cluster;
        this.transactionalId = transactionalId;
        this.deliveryTimeoutMs = deliveryTimeoutMs;
    }

    /** Starts a producer without transactions. */
    public static BatchSender start(ClientHost host, String topic, long deliveryTimeoutMs) {
        BatchSender sender = new BatchSender(host, new ClusterView(host, List.of(topic)), null, deliveryTimeoutMs);
        host.loop().execute(sender.cluster::start);
        host.loop().execute(sender::requestProducerId);
        return sender;
    }

    private void requestProducerId() {
        Runnable again = () -> host.loop().schedule(ClusterView.BACKOFF_MS, this::requestProducerId);
        var request =
                new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(Integer.MAX_VALUE);
        cluster.connection(host.anyBroker())
                .send(
                        request,
                        InitProducerIdResponseData.class,
                        response -> {
                            if (response.errorCode() == Errors.NONE.code()) {
                                producerId = response.producerId();
                                epoch = response.producerEpoch();
                            } else {
                                host.requireRetriable(Errors.forCode(response.errorCode()), request);
                                again.run();
                            }
                        },
                        again);
    }

    /** Drops all batches without telling their deliveries. */
    void discard() {
        queues.clear();
    }

    /** Continues at sequence 0 with this identity. */
    void restart(long newProducerId, short newEpoch) {
        discard();
        producerId = newProducerId;
        epoch = newEpoch;
    }

    public void send(int partition, BatchBuilder records, Delivery delivery) {
        ByteBuffer bytes = records.build(-1, (short) -1, -1);
        if (transactionalId != null) {
            RecordBatch.of(bytes).setTransactional();
        }
        queues.computeIfAbsent(partition, absent -> new PartitionQueue())
                .add(new Batch(bytes, delivery, host.nowMs() + deliveryTimeoutMs));
        if (!ticking) {
            ticking = true;
            host.loop().execute(this::tick);
        }
    }

    private void tick() {
        for (PartitionQueue queue : List.copyOf(queues.values())) {
            for (Batch expired = queue.takeExpired(host.nowMs());
                    expired != null;
                    expired = queue.takeExpired(host.nowMs())) {
                expired.delivery.onFailed(Errors.REQUEST_TIMED_OUT);
            }
        }
        drain();
        ticking = !queues.values().stream().allMatch(PartitionQueue::isEmpty);
        if (ticking) {
            host.loop().schedule(TICK_MS, this::tick);
        }
    }

    private void drain() {
        if (producerId < 0) {
            return;
        }
        if (transactionalId == null) {
            queues.values().stream().filter(PartitionQueue::isUnresolvable).forEach(this::bumpEpoch);
        }
        cluster.routes().stream()
                .filter(route ->
                        route.leader() >= 0 && queues.containsKey(route.name().partition()))
                .collect(Collectors.groupingBy(Route::leader, TreeMap::new, Collectors.toList()))
                .forEach(this::drain);
    }

    private void drain(int broker, List<Route> routes) {
        while (routes.stream().anyMatch(route -> !queueOf(route).isEmpty())
                && cluster.connection(broker).inFlight() < PartitionQueue.WINDOW) {
            List<Attempt> attempts = new ArrayList<>();
            for (Route route : routes) {
                Batch batch = queueOf(route).take(epoch, host.nowMs());
                if (batch != null) {
                    attempts.add(new Attempt(route, queueOf(route), batch, batch.epoch));
                }
            }
            if (attempts.isEmpty()) {
                return;
            }
            cluster.connection(broker)
                    .send(
                            request(attempts),
                            ProduceResponseData.class,
                            response -> onResponse(attempts, response),
                            () -> onLost(attempts));
        }
    }

    private PartitionQueue queueOf(Route route) {
        return Objects.requireNonNull(queues.get(route.name().partition()));
    }

    private ProduceRequestData request(List<Attempt> attempts) {
        Route first = attempts.get(0).route();
        TopicProduceData topic =
                new TopicProduceData().setName(first.name().topic()).setTopicId(first.topicId());
        for (Attempt attempt : attempts) {
            Batch batch = attempt.batch();
            RecordBatch.of(batch.bytes).setProducer(producerId, batch.epoch, batch.sequence);
            // A leader that refuses the first batch sees the next one without knowing the producer.
            if (transactionalId == null && host.rng().chance(batch.sequence == 0 ? 300 : 5)) {
                batch.bytes.putInt(BatchLayout.CRC, ~batch.bytes.getInt(BatchLayout.CRC));
            }
            topic.partitionData()
                    .add(new PartitionProduceData()
                            .setIndex(attempt.route().name().partition())
                            .setRecords(MemoryRecords.readableRecords(batch.bytes.duplicate())));
        }
        ProduceRequestData request = new ProduceRequestData()
                .setTransactionalId(transactionalId)
                .setAcks((short) -1)
                .setTimeoutMs(BROKER_TIMEOUT_MS);
        request.topicData().add(topic);
        return request;
    }

    private void onLost(List<Attempt> attempts) {
        for (Attempt attempt : attempts) {
            attempt.batch().stray = true;
            retry(attempt.batch());
        }
        cluster.refresh();
    }

    private void retry(Batch batch) {
        batch.inFlight = false;
        batch.retryAtMs = host.nowMs() + ClusterView.BACKOFF_MS;
    }

    private void onResponse(List<Attempt> attempts, ProduceResponseData response) {
        Map<Integer, PartitionProduceResponse> results = new HashMap<>();
        response.responses()
                .forEach(topic -> topic.partitionResponses().forEach(result -> results.put(result.index(), result)));
        for (Attempt attempt : attempts) {
            PartitionProduceResponse result = results.get(attempt.route().name().partition());
            if (result == null) {
                throw host.violated("NoFatalError", response + " lacks " + attempt.route());
            }
            if (queues.containsValue(attempt.queue())) {
                onResult(attempt, result);
            }
        }
        drain();
    }

    private void onResult(Attempt attempt, PartitionProduceResponse result) {
        Errors error = Errors.forCode(result.errorCode());
        PartitionQueue queue = attempt.queue();
        Batch batch = attempt.batch();
        if (error == Errors.NONE) {
            if (queue.onAcknowledged(batch)) {
                batch.delivery.onAcknowledged(result.baseOffset());
            }
            return;
        }
        retry(batch);
        if (!queue.holds(batch) || attempt.epoch() != batch.epoch) {
            return;
        }
        boolean outOfOrder = error == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER;
        if (error.exception() instanceof RetriableException) {
            cluster.onError(
                    attempt.route(),
                    result.currentLeader().leaderId(),
                    result.currentLeader().leaderEpoch());
        } else if (outOfOrder && !queue.isGapFinal(batch)) {
            cluster.refresh();
        } else if (transactionalId != null) {
            host.note("fails a batch: " + result);
            queue.onFailed(batch);
            batch.delivery.onFailed(error);
        } else if (outOfOrder) {
            host.note("is refused: " + result.errorMessage());
            bumpEpoch(queue);
        } else {
            throw host.violated("NoFatalError", error + " for " + attempt.route() + ": " + result.errorMessage());
        }
    }

    private void bumpEpoch(PartitionQueue queue) {
        queue.renumber(++epoch);
        host.note("continues as producer " + producerId + " with epoch " + epoch);
    }
}
