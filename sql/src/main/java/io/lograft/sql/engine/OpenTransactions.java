package io.lograft.sql.engine;

import static io.lograft.sql.connector.Clients.await;

import io.lograft.sql.catalog.Topics;
import io.lograft.sql.connector.CheckpointDirectory;
import io.lograft.sql.connector.RelationFactory;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.flink.api.common.ExecutionConfig;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.typeutils.base.array.BytePrimitiveArraySerializer;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.connector.kafka.sink.KafkaCommittable;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.internal.FlinkKafkaInternalProducer;
import org.apache.flink.core.fs.CloseableRegistry;
import org.apache.flink.core.fs.Path;
import org.apache.flink.core.io.SimpleVersionedSerialization;
import org.apache.flink.runtime.metrics.groups.InternalSinkCommitterMetricGroup;
import org.apache.flink.runtime.metrics.groups.UnregisteredMetricGroups;
import org.apache.flink.runtime.state.DefaultOperatorStateBackendBuilder;
import org.apache.flink.runtime.state.OperatorStateHandle;
import org.apache.flink.streaming.runtime.operators.sink.committables.CommittableCollectorSerializer;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Ends the transactions of a query whose job has ended. Flink leaves that to the next job. Until then they would block the sink's
 * consumers, and after an hour they would time out, although a checkpoint counts their results as written.
 */
final class OpenTransactions {
    private static final Logger LOG = LogManager.getLogger(OpenTransactions.class);
    private static final ListStateDescriptor<byte[]> COMMITTER_STATE =
            new ListStateDescriptor<>("streaming_committer_raw_states", BytePrimitiveArraySerializer.INSTANCE);

    private final Topics topics;
    private final String prefix;

    OpenTransactions(Topics topics, String group) {
        this.topics = topics;
        prefix = RelationFactory.transactionPrefix(group);
    }

    /** Commits those that the checkpoint includes, as a job that resumed from it would, and aborts the others. */
    void complete(Optional<Path> checkpoint) throws IOException {
        List<String> open = open();
        if (checkpoint.isPresent()) {
            CheckpointDirectory directory = new CheckpointDirectory(
                    checkpoint.get().getParent().getParent().toString());
            for (KafkaCommittable transaction : included(checkpoint.get())) {
                if ((open.contains(transaction.getTransactionalId()) || directory.isUncommitted(transaction))
                        && commit(transaction)) {
                    directory.noteCommitted(transaction);
                }
            }
        }
        if (open.isEmpty()) {
            return;
        }
        await(topics.admin().fenceProducers(open()).all());
    }

    /** Deletes the files of the transactions that no job will commit. No job of the query may be running. */
    void forgetAbandoned(Checkpoints checkpoints) throws IOException {
        Optional<Path> latest = checkpoints.latestPath();
        checkpoints.transactions().forgetAllBut(() -> latest.isPresent() ? included(latest.get()) : List.of());
    }

    private List<String> open() {
        return await(topics.admin()
                        .listTransactions(new ListTransactionsOptions().filterStates(List.of(TransactionState.ONGOING)))
                        .all())
                .stream()
                .map(TransactionListing::transactionalId)
                .filter(id -> id.startsWith(prefix))
                .toList();
    }

    /** Returns false if the transaction has ended otherwise, or long ago. */
    private boolean commit(KafkaCommittable transaction) {
        try (var producer = new FlinkKafkaInternalProducer<>(properties(), transaction.getTransactionalId())) {
            producer.resumeTransaction(transaction.getProducerId(), transaction.getEpoch());
            producer.commitTransaction();
            return true;
        } catch (ProducerFencedException
                | InvalidProducerEpochException
                | InvalidTxnStateException
                | InvalidPidMappingException reused) {
            LOG.debug("{} has ended, and its ID belongs to a later transaction", transaction, reused);
            return false;
        }
    }

    private Properties properties() {
        Properties properties = topics.clients().producerProperties();
        properties.setProperty("key.serializer", ByteArraySerializer.class.getName());
        properties.setProperty("value.serializer", ByteArraySerializer.class.getName());
        return properties;
    }

    private List<KafkaCommittable> included(Path checkpoint) throws IOException {
        var serializer = new CommittableCollectorSerializer<>(
                KafkaSink.builder()
                        .setKafkaProducerConfig(topics.clients().producerProperties())
                        .setRecordSerializer((row, context, timestamp) -> null)
                        .build()
                        .getCommittableSerializer(),
                0,
                1,
                InternalSinkCommitterMetricGroup.wrap(
                        UnregisteredMetricGroups.createUnregisteredOperatorMetricGroup()));
        Listing listing = new Listing(new ArrayList<>());
        try (var streams = new CloseableRegistry();
                var state = new DefaultOperatorStateBackendBuilder(
                                getClass().getClassLoader(),
                                new ExecutionConfig(),
                                false,
                                committers(checkpoint),
                                streams)
                        .build()) {
            for (byte[] subtask : state.getListState(COMMITTER_STATE).get()) {
                for (var pending : SimpleVersionedSerialization.readVersionAndDeSerialize(serializer, subtask)
                        .getCheckpointCommittablesUpTo(Long.MAX_VALUE)) {
                    pending.commit(listing, 0);
                }
            }
        } catch (Exception unreadable) {
            throw new IOException("cannot read the transactions of " + checkpoint, unreadable);
        }
        return listing.transactions;
    }

    private List<OperatorStateHandle> committers(Path checkpoint) throws IOException {
        try (var in = new DataInputStream(checkpoint.getFileSystem().open(new Path(checkpoint, "_metadata")))) {
            return org.apache.flink.runtime.checkpoint.Checkpoints.loadCheckpointMetadata(
                            in, getClass().getClassLoader(), checkpoint.toString())
                    .getOperatorStates()
                    .stream()
                    .flatMap(operator -> operator.getStates().stream())
                    .flatMap(subtask -> subtask.getManagedOperatorState().stream())
                    .filter(state -> state.getStateNameToPartitionOffsets().containsKey(COMMITTER_STATE.getName()))
                    .toList();
        }
    }

    /** Flink shows its pending transactions only to a committer. */
    private record Listing(List<KafkaCommittable> transactions) implements Committer<KafkaCommittable> {
        @Override
        public void commit(Collection<CommitRequest<KafkaCommittable>> requests) {
            requests.forEach(request -> transactions.add(request.getCommittable()));
        }

        @Override
        public void close() {}
    }
}
