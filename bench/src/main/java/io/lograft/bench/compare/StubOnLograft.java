package io.lograft.bench.compare;

import io.lograft.cli.load.LoadConsumer;
import io.lograft.proto.v1.MessagingServiceGrpc;
import io.lograft.proto.v1.Position;
import io.lograft.proto.v1.QueueAcknowledgement;
import io.lograft.proto.v1.QueueOutcome;
import io.lograft.proto.v1.QueueRecord;
import io.lograft.proto.v1.QueueServiceGrpc;
import io.lograft.proto.v1.QueueStart;
import io.lograft.proto.v1.ReceiveRequest;
import io.lograft.proto.v1.SubscribeRequest;
import io.lograft.proto.v1.SubscribeResponse;
import io.lograft.proto.v1.SubscribeStart;
import io.lograft.testkit.tls.ClientAccess;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Lograft with generated gRPC stubs. The records that {@code Subscribe} and {@code Receive} read are written by the Java client,
 * so that only the read path differs from {@link LograftContestant}.
 */
@NullMarked
final class StubOnLograft extends LograftContestant {
    private final Gateways gateways;

    StubOnLograft(String name, LograftCluster cluster, Map<String, String> login) {
        super(name, cluster, "ack", login);
        this.gateways = new Gateways(new ClientAccess(cluster.bootstrapServers(), login));
    }

    @Override
    public Optional<Gateways> gateways() {
        return Optional.of(gateways);
    }

    @Override
    public LoadConsumer consumerFromBeginning(String topic) {
        return subscribe(topic, Position.newBuilder().setEarliest(true));
    }

    @Override
    public LoadConsumer consumerFromNow(String topic) {
        return subscribe(topic, Position.newBuilder().setLatest(true));
    }

    /** Without credit, so that only gRPC's flow control limits the delivery. */
    private LoadConsumer subscribe(String topic, Position.Builder start) {
        var stream = new StubStream<>(gateways, MessagingServiceGrpc.getSubscribeMethod());
        stream.write(SubscribeRequest.newBuilder()
                .setStart(SubscribeStart.newBuilder().setTopic(topic).setStart(start))
                .build());
        // The first response reports that the positions are resolved.
        stream.read();
        return new Subscriber(stream);
    }

    private record Subscriber(StubStream<SubscribeRequest, SubscribeResponse> stream) implements LoadConsumer {
        @Override
        public void poll(long limitMs, Sink sink) {
            stream.poll(limitMs).ifPresent(response -> {
                if (response.hasEnded()) {
                    throw new UnacknowledgedException("Subscribe ended a partition: "
                            + response.getEnded().getError().getMessage());
                }
                response.getRecords()
                        .getRecordsList()
                        .forEach(record -> sink.value(record.getValue().toByteArray()));
            });
        }

        @Override
        public void close() {
            stream.close();
        }
    }

    @Override
    public QueueWork.Worker queueWorker(String topic) {
        return (stops, accepted) -> {
            try (var stream = new StubStream<>(gateways, QueueServiceGrpc.getReceiveMethod())) {
                stream.write(ReceiveRequest.newBuilder()
                        .setStart(QueueStart.newBuilder().setQueue(topic).setTopic(topic))
                        .setCredit(QueueWork.RECORDS_HELD)
                        .build());
                while (!stops.getAsBoolean()) {
                    stream.poll(QueueWork.POLL.toMillis()).ifPresent(response -> {
                        accepted.add(response.getResultsList().stream()
                                .filter(result -> !result.hasError())
                                .count());
                        if (response.getRecordsCount() > 0) {
                            stream.write(accept(response.getRecordsList()));
                        }
                    });
                }
            }
        };
    }

    /** Accepts the records, and asks for as many more. */
    private static ReceiveRequest accept(List<QueueRecord> records) {
        ReceiveRequest.Builder request = ReceiveRequest.newBuilder().setCredit(records.size());
        for (QueueRecord record : records) {
            request.addAcknowledgements(QueueAcknowledgement.newBuilder()
                    .setPartition(record.getPartition())
                    .setOffset(record.getOffset())
                    .setDeliveryCount(record.getDeliveryCount())
                    .setOutcome(QueueOutcome.QUEUE_OUTCOME_ACCEPT));
        }
        return request.build();
    }
}
