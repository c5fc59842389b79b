package io.lograft.sql.connector;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.apache.flink.api.connector.sink2.Committer;
import org.apache.flink.connector.kafka.sink.KafkaCommittable;
import org.apache.flink.util.ExceptionUtils;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A resumed job repeats its checkpoint's commits. Flink's committer fails the job if their transactional IDs have expired since, and would
 * do so at every retry. An ID expires only after its transaction has ended, so there is nothing left to commit.
 */
@SuppressWarnings("try") // The interface's close() may throw InterruptedException.
record ResumingCommitter(Committer<KafkaCommittable> kafka) implements Committer<KafkaCommittable> {
    private static final Logger LOG = LogManager.getLogger(ResumingCommitter.class);

    @Override
    public void commit(Collection<CommitRequest<KafkaCommittable>> requests) throws IOException, InterruptedException {
        for (CommitRequest<KafkaCommittable> request : requests) {
            try {
                kafka.commit(List.of(request));
            } catch (IllegalStateException failure) {
                boolean restored = request.getCommittable().getProducer().isEmpty();
                if (!restored
                        || ExceptionUtils.findThrowable(failure, InvalidPidMappingException.class)
                                .isEmpty()) {
                    throw failure;
                }
                LOG.warn(
                        "the transactional ID {} has expired, and its query continues. The results of its last checkpoint are"
                                + " missing only if the query was killed between that checkpoint and its commit",
                        request.getCommittable().getTransactionalId());
                request.signalFailedWithKnownReason(failure);
            }
        }
    }

    @Override
    public void close() throws Exception {
        kafka.close();
    }
}
