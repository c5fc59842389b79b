package io.lograft.sql.engine;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.flink.api.common.JobID;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.ChainingStrategy;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.api.operators.SimpleOperatorFactory;
import org.apache.flink.streaming.api.operators.collect.CollectSinkOperatorFactory;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.apache.flink.table.data.RowData;

/**
 * Hands the rows of an embedded job to its query within the process. Flink's own sink would serve them on a port without a login.
 * Flink serializes operators, so they can find their receiver only in a static table. Thread-safe.
 */
final class LocalResults {
    /** Set for a job whose rows a {@link TransientJob} reads. */
    static final ConfigOption<Boolean> WANTED =
            ConfigOptions.key("lograft.results.local").booleanType().defaultValue(false);

    private static final Map<JobID, CompletableFuture<Receiver>> RECEIVERS = new ConcurrentHashMap<>();

    /** Called on the job's thread, which it may block. The row is valid only during the call. */
    interface Receiver {
        void accept(RowData row) throws InterruptedException;
    }

    private LocalResults() {}

    /** Replaces the graph's sink for results. The job then waits for a receiver, until {@link #forget}. */
    static void redirect(StreamGraph graph) {
        for (StreamNode node : graph.getStreamNodes()) {
            if (node.getOperatorFactory() instanceof CollectSinkOperatorFactory) {
                SimpleOperatorFactory<Void> sink = SimpleOperatorFactory.of(new Sink(graph.getJobID()));
                sink.setChainingStrategy(ChainingStrategy.ALWAYS);
                node.setOperatorFactory(sink);
                RECEIVERS.put(graph.getJobID(), new CompletableFuture<>());
            }
        }
    }

    /** False if the job's rows must be read through Flink. */
    static boolean receive(JobID job, Receiver receiver) {
        return Optional.ofNullable(RECEIVERS.get(job))
                .map(waiting -> waiting.complete(receiver))
                .orElse(false);
    }

    static void forget(JobID job) {
        Optional.ofNullable(RECEIVERS.remove(job)).ifPresent(waiting -> waiting.cancel(false));
    }

    private static final class Sink extends AbstractStreamOperator<Void>
            implements OneInputStreamOperator<RowData, Void> {
        private static final long serialVersionUID = 1L;

        private final JobID job;

        Sink(JobID job) {
            this.job = job;
        }

        @Override
        public void processElement(StreamRecord<RowData> record) throws InterruptedException, ExecutionException {
            CompletableFuture<Receiver> receiver = RECEIVERS.get(job);
            if (receiver == null) {
                throw new IllegalStateException("the query of job " + job + " has ended");
            }
            receiver.get().accept(record.getValue());
        }
    }
}
