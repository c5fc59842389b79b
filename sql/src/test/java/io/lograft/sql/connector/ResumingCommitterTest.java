package io.lograft.sql.connector;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.api.connector.sink2.Committer.CommitRequest;
import org.apache.flink.connector.kafka.sink.KafkaCommittable;
import org.apache.flink.runtime.metrics.groups.InternalSinkCommitterMetricGroup;
import org.apache.flink.runtime.metrics.groups.UnregisteredMetricGroups;
import org.apache.flink.streaming.runtime.operators.sink.committables.CommitRequestImpl;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ResumingCommitterTest {
    private static final KafkaCommittable TRANSACTION = new KafkaCommittable(7, (short) 2, "query/0-1", null);

    private CheckpointDirectory checkpoints;

    @BeforeEach
    void prepare(@TempDir Path directory) throws IOException {
        checkpoints = new CheckpointDirectory(directory.toUri().toString());
        checkpoints.notePrepared(TRANSACTION);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionThatWasNeverCommittedStopsTheQueryUntilItsFileIsDeleted(boolean expired) throws Exception {
        String message =
                assertThrows(IOException.class, () -> commit(refusal(expired))).getMessage();
        assertTrue(message.contains("results of the query's last checkpoint may be missing"), message);
        assertThrows(IOException.class, () -> commit(refusal(expired)));

        Files.delete(Path.of(message.substring(message.lastIndexOf("file:") + "file:".length())));
        commit(refusal(expired));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionThatWasCommittedMayBeRefusedLater(boolean expired) throws Exception {
        commit(request -> {});
        assertFalse(checkpoints.isUncommitted(TRANSACTION));
        commit(refusal(expired));
    }

    @Test
    void aCommitThatIsToBeRepeatedHasNotHappened() throws Exception {
        assertEquals(1, commit(CommitRequest::retryLater).getNumberOfRetries());
        assertTrue(checkpoints.isUncommitted(TRANSACTION));
    }

    @Test
    void onlyTheTransactionsOfTheLatestCheckpointKeepTheirFiles() throws Exception {
        KafkaCommittable abandoned = new KafkaCommittable(7, (short) 21, "query/0-1", null);
        checkpoints.notePrepared(abandoned);
        checkpoints.forgetAllBut(() -> List.of(TRANSACTION));
        assertFalse(checkpoints.isUncommitted(abandoned));
        assertThrows(IOException.class, () -> commit(refusal(true)));
    }

    /** As Flink's Kafka committer reports it. */
    private static Consumer<CommitRequest<KafkaCommittable>> refusal(boolean expired) {
        return expired
                ? request -> request.signalFailedWithUnknownReason(new InvalidPidMappingException("expired"))
                : request -> request.signalFailedWithKnownReason(new ProducerFencedException("aborted"));
    }

    private CommitRequest<KafkaCommittable> commit(Consumer<CommitRequest<KafkaCommittable>> outcome)
            throws IOException, InterruptedException {
        CommitRequest<KafkaCommittable> request = new CommitRequestImpl<>(
                TRANSACTION,
                InternalSinkCommitterMetricGroup.wrap(
                        UnregisteredMetricGroups.createUnregisteredOperatorMetricGroup())) {};
        Committer<KafkaCommittable> kafka = new Committer<>() {
            @Override
            public void commit(Collection<CommitRequest<KafkaCommittable>> requests) {
                requests.forEach(outcome);
            }

            @Override
            public void close() {}
        };
        new ResumingCommitter(kafka, checkpoints).commit(List.of(request));
        return request;
    }
}
