package io.lograft.bench.compare;

import io.lograft.cli.load.LoadConsumer;
import io.lograft.cli.load.LoadProducer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A cluster, with the way in which its topics keep records. Used by one thread. */
interface Contestant extends Closeable {

    /** The least that Kafka's client allows beside its other defaults; a round with a record that took longer is void anyway. */
    int DELIVERY_TIMEOUT_MS = 30_005;

    /** Longer than any failover that is measured. */
    int PATIENT_MS = 120_000;

    int REPLICAS = 3;
    int MIN_IN_SYNC = 2;

    String name();

    List<ProcessHandle> nodes();

    /** Holds the files of all nodes. */
    Path directory();

    /** Where a stub publishes; empty for a contestant with a client library. */
    default Optional<Gateways> gateways() {
        return Optional.empty();
    }

    /** Which of the nodes is the active controller. */
    int controller();

    /** How often the nodes have synced partition logs to disk so far. */
    long syncs() throws IOException;

    /** Returns once the topic can be written to. The settings are added to the contestant's own. */
    void createTopic(String topic, int partitions, Map<String, String> settings);

    void deleteTopic(String topic);

    /** An idempotent producer that waits for all in-sync replicas, with connections of its own. */
    LoadProducer producer(String topic, ProducerSettings settings);

    /** The same, but each record goes to the next of so many partitions, and has {@link #PATIENT_MS} to be acknowledged. */
    LoadProducer producerInTurn(String topic, int partitions);

    /** With the settings of {@link #producer}. Unlike the other methods, thread-safe. */
    TransactionalProducer transactionalProducer(String transactionalId, ProducerSettings settings);

    LoadConsumer consumerFromBeginning(String topic);

    LoadConsumer consumerFromNow(String topic);

    /** Accepts every record of the topic, in a queue of the same name. Each call of it has connections of its own. */
    QueueWork.Worker queueWorker(String topic);

    /** Ends clients; the cluster is its owner's. */
    @Override
    void close();
}
