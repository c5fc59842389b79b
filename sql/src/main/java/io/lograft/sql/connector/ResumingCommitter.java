package io.lograft.sql.connector;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.connector.kafka.sink.KafkaCommittable;
import org.apache.flink.util.ExceptionUtils;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.jspecify.annotations.Nullable;

/**
 * Commits a checkpoint's transactions once it is durable. A resumed job repeats those commits, and the brokers refuse one that was
 * committed long ago just as one that they have aborted. The first is harmless, but after the second the query must not continue.
 */
@SuppressWarnings("try") // The interface's close() may throw InterruptedException.
record ResumingCommitter(Committer<KafkaCommittable> kafka, CheckpointDirectory checkpoints)
        implements Committer<KafkaCommittable> {
    @Override
    public void commit(Collection<CommitRequest<KafkaCommittable>> requests) throws IOException, InterruptedException {
        checkpoints.sync();
        for (CommitRequest<KafkaCommittable> request : requests) {
            KafkaCommittable transaction = request.getCommittable();
            Attempt attempt = new Attempt(request);
            kafka.commit(List.of(attempt));
            Throwable refusal = attempt.refusal;
            if (refusal != null && checkpoints.isUncommitted(transaction)) {
                throw new IOException(
                        "the results of the query's last checkpoint may be missing, because their transaction "
                                + transaction.getTransactionalId() + " can no longer be committed ("
                                + refusal.getClass().getSimpleName() + "); it expires after an hour."
                                + " Drop the query and create it again, or to continue without those results, delete "
                                + checkpoints.fileOf(transaction));
            }
            if (refusal != null) {
                request.signalAlreadyCommitted();
            } else if (!attempt.repeated) {
                checkpoints.noteCommitted(transaction);
            }
        }
    }

    @Override
    public void close() throws Exception {
        kafka.close();
    }

    /** Flink's committer reports its outcome only to the request. */
    private static final class Attempt implements CommitRequest<KafkaCommittable> {
        private final CommitRequest<KafkaCommittable> request;
        private @Nullable Throwable refusal;
        private boolean repeated;

        Attempt(CommitRequest<KafkaCommittable> request) {
            this.request = request;
        }

        @Override
        public KafkaCommittable getCommittable() {
            return request.getCommittable();
        }

        @Override
        public int getNumberOfRetries() {
            return request.getNumberOfRetries();
        }

        @Override
        public void signalFailedWithKnownReason(Throwable reason) {
            refusal = reason;
        }

        /** An ID that has expired is no reason that Flink knows. */
        @Override
        public void signalFailedWithUnknownReason(Throwable reason) {
            if (ExceptionUtils.findThrowable(reason, InvalidPidMappingException.class)
                    .isPresent()) {
                refusal = reason;
            } else {
                repeated = true;
                request.signalFailedWithUnknownReason(reason);
            }
        }

        @Override
        public void retryLater() {
            repeated = true;
            request.retryLater();
        }

        @Override
        public void updateAndRetryLater(KafkaCommittable committable) {
            repeated = true;
            request.updateAndRetryLater(committable);
        }

        @Override
        public void signalAlreadyCommitted() {
            request.signalAlreadyCommitted();
        }
    }
}
