package io.lograft.bench.compare;

import io.lograft.cli.load.LoadConsumer;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.LograftLoadConsumer;
import io.lograft.cli.load.LograftLoadProducer;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.client.QueueWorker;
import io.lograft.client.WorkerConfig;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.testkit.tls.ClientAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lograft with its own Java client. */
class LograftContestant implements Contestant {
    private final String name;
    private final LograftCluster cluster;
    private final String flush;
    private final ClientAccess load;
    private final LograftClient client;
    private final LograftClient operator;

    /** @param flush the topics' {@code flush}: ack or async */
    LograftContestant(String name, LograftCluster cluster, String flush, Map<String, String> login) {
        this.name = name;
        this.cluster = cluster;
        this.flush = flush;
        this.load = new ClientAccess(cluster.bootstrapServers(), login);
        this.client = load.connect();
        this.operator = cluster.admin().connect();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<ProcessHandle> nodes() {
        return cluster.processes();
    }

    @Override
    public Path directory() {
        return cluster.directory();
    }

    @Override
    public int controller() {
        return operator.admin().describeCluster().join().controllerId() - 1;
    }

    @Override
    public long syncs() throws IOException {
        return (long) cluster.figure("lograft_disk_syncs_total");
    }

    @Override
    public void createTopic(String topic, int partitions, Map<String, String> settings) {
        Map<String, String> configs =
                new HashMap<>(Map.of("flush", flush, "min.insync.replicas", Integer.toString(MIN_IN_SYNC)));
        configs.putAll(settings);
        operator.admin()
                .createTopic(new NewTopic(topic, partitions, REPLICAS, configs))
                .join();
    }

    /** IDs count from 1. */
    NodeProcess node(int id) {
        return cluster.nodes().get(id - 1);
    }

    /** The ID of the node that leads the topic's first partition. */
    int leader(String topic) {
        return operator.admin().describeTopic(topic).join().partitions().get(0).leader();
    }

    void restore(String topic) throws IOException, InterruptedException {
        cluster.restore(operator.admin(), topic);
    }

    @Override
    public void deleteTopic(String topic) {
        operator.admin().deleteTopic(topic).join();
    }

    @Override
    public LoadProducer producer(String topic, ProducerSettings settings) {
        LograftClient own = load.connect();
        return new LograftProducer(own, own.producer(config(settings, DELIVERY_TIMEOUT_MS)), topic, settings);
    }

    @Override
    public LoadProducer producerInTurn(String topic, int partitions) {
        return producerInTurn(topic, partitions, ProducerSettings.IN_TURN);
    }

    LoadProducer producerInTurn(String topic, int partitions, ProducerSettings settings) {
        return new LograftLoadProducer(client.producer(config(settings, PATIENT_MS)), topic, partitions);
    }

    @Override
    public TransactionalProducer transactionalProducer(String transactionalId, ProducerSettings settings) {
        // Kafka's producers cannot share connections either.
        LograftClient own = load.connect();
        Producer producer = own.producer(
                config(settings, DELIVERY_TIMEOUT_MS).with(ProducerConfig.TRANSACTIONAL_ID, transactionalId));
        producer.initTransactions();
        return new TransactionalProducer() {
            @Override
            public void commit(String topic, int partitions, List<byte[]> values) {
                producer.beginTransaction();
                for (int i = 0; i < values.size(); i++) {
                    // A failed send fails the commit.
                    var unused = producer.send(new ProducerRecord(topic, values.get(i)).withPartition(i % partitions));
                }
                producer.commitTransaction();
            }

            @Override
            public void close() {
                producer.close();
                own.close();
            }
        };
    }

    private static ProducerConfig config(ProducerSettings settings, int deliveryMs) {
        return ProducerConfig.of(settings.lograft()).with(ProducerConfig.DELIVERY_TIMEOUT_MS, deliveryMs);
    }

    @Override
    public LoadConsumer consumerFromBeginning(String topic) {
        LograftClient own = load.connect();
        return new OwningConsumer(own, LograftLoadConsumer.fromBeginning(own.consumer(), topic));
    }

    @Override
    public LoadConsumer consumerFromNow(String topic) {
        LograftClient own = load.connect();
        return new OwningConsumer(own, LograftLoadConsumer.fromNow(own.consumer(), topic));
    }

    /** A consumer with connections of its own, like Kafka's. */
    private record OwningConsumer(LograftClient client, LoadConsumer consumer) implements LoadConsumer {
        @Override
        public void poll(long limitMs, Sink sink) {
            consumer.poll(limitMs, sink);
        }

        @Override
        public void close() {
            consumer.close();
            client.close();
        }
    }

    @Override
    public void close() {
        client.close();
        operator.close();
    }

    @Override
    public QueueWork.Worker queueWorker(String topic) {
        return (stops, accepted) -> {
            try (LograftClient own = load.connect();
                    QueueWorker worker =
                            own.worker(WorkerConfig.of(topic, topic).withRecordsMax(QueueWork.RECORDS_HELD))) {
                while (!stops.getAsBoolean()) {
                    worker.poll(QueueWork.POLL).ifPresent(delivery -> {
                        var unused = delivery.accept().thenRun(accepted::increment);
                    });
                }
            }
        };
    }
}
