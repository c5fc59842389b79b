package io.lograft.torture.scenario.soak;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.ConfigTarget;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.LograftClient;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.NodeFiles;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.load.kafka.KafkaClusterClient;
import io.lograft.torture.queue.QueueLoad;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.pipeline.Pipeline;
import io.lograft.torture.scenario.queue.CheckedQueue;
import io.lograft.torture.scenario.transaction.CopyOutput;
import io.lograft.torture.transaction.Output;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;

/** What runs beside the checked load, and its checks. The caller closes the parts. Used by one thread. */
record Features(
        Bench bench,
        LograftClient control,
        Pipeline pipeline,
        CheckedQueue queue,
        CopyOutput output,
        Copiers copiers,
        Standby standby) {
    private static final List<String> TIERED = List.of(Output.TOPIC, QueueLoad.TOPIC, Pipeline.COPIED);
    private static final List<String> MIRRORED = List.of(Bench.TOPIC, Output.TOPIC, Pipeline.LINES, Pipeline.COPIED);
    private static final long SERVICE_LIMIT_MS = 120_000;

    /** The header of schema ID 1, and an Avro union branch that does not exist. */
    private static final byte[] MISMATCH = {0, 0, 0, 0, 1, 0x7e};

    void start(NodeCommand command) throws Exception {
        pipeline.start(command);
        for (String topic : TIERED) {
            configure(
                    topic,
                    Map.of("remote.storage.enable", "true", "local.retention.ms", "30000", "segment.ms", "60000"));
        }
        configure(Pipeline.COPIED, Map.of("value.schema.validation", "content"));
        standby.start(MIRRORED);
        copiers.start();
    }

    private void configure(String topic, Map<String, String> settings) {
        control.admin()
                .alterConfig(ConfigTarget.topic(topic), settings, List.of())
                .join();
    }

    /** Starts the nodes that are down, and waits until every feature makes progress. Returns the ms until all replicas were in sync. */
    long recover(Report report) throws Exception {
        long startMs = bench.nowMs();
        bench.cluster().start();
        long fullIsrMs = bench.cluster().awaitReady() + bench.awaitFullIsr() + awaitFullIsrOfAllTopics();

        bench.awaitService(bench.nowNs(), SERVICE_LIMIT_MS);
        copiers.awaitCommits();
        queue.awaitDeliveries();
        queue.awaitConfirmations();

        standby.awaitCaughtUp(MIRRORED.size());
        pipeline.awaitProgress();
        checkValidation(report);
        report.figure(
                "slowest recovery of all features, ms",
                Math.max(
                        bench.nowMs() - startMs,
                        report.figures().getOrDefault("slowest recovery of all features, ms", 0L)));
        return fullIsrMs;
    }

    private long awaitFullIsrOfAllTopics() throws NotInTimeException {
        return bench.await().until("full ISR of all topics", SERVICE_LIMIT_MS, () -> {
            ClusterState state = bench.describe();
            for (String topic : state.topics().keySet()) {
                String missing = state.missingFromFullIsr(topic);
                if (missing != null) {
                    return topic + ": " + missing;
                }
            }
            return null;
        });
    }

    private void checkValidation(Report report) {
        try (Producer producer = control.producer()) {
            producer.send(new ProducerRecord(Pipeline.COPIED, MISMATCH)).join();
            report.violated("topic " + Pipeline.COPIED + " accepted a record that does not match its schema");
        } catch (CompletionException refused) {
            if (!(refused.getCause() instanceof LograftException why && why.code() == ErrorCode.INVALID_BATCH)) {
                throw refused;
            }
            report.count("records refused by schema validation");
        }
    }

    /** Stops the loads, and checks them here, where old records come from the store, and on the standby. */
    void finish(Report report) {
        report.step("eviction", this::awaitEviction);
        report.step("the queue", () -> queue.finish(report));
        report.step("the connectors and the query", () -> pipeline.finish(report));
        report.step("the transactions", () -> output.finish(copiers::finish));
        report.step("the standby", () -> checkStandby(report));
    }

    private void awaitEviction() throws NotInTimeException {

        for (String topic : TIERED) {
            for (NodeProcess node : bench.cluster().nodes()) {
                NodeFiles files = new NodeFiles(node.dataDirectory(), topic);
                bench.await()
                        .until(
                                "node " + node.id() + " evicts records of " + topic,
                                SERVICE_LIMIT_MS,
                                () -> files.lacksFirstSegments() ? null : "it has a first segment");
            }
        }
    }

    private void checkStandby(Report report) throws Exception {
        Map<TopicPartition, Long> ends;
        try (Consumer consumer = control.consumer(ConsumerConfig.defaults())) {
            ends = consumer.endOffsets(consumer.partitionsOf(Bench.TOPIC));
        }

        standby.awaitCaughtUp(MIRRORED.size());
        pipeline.anomaly(standby.cluster()).ifPresent(report::violated);
        try (ClusterClient mirror = new KafkaClusterClient(standby.cluster().admin())) {
            output.checkAgain("from the standby", mirror);
            long records = 0;
            for (Map.Entry<TopicPartition, Long> end : ends.entrySet()) {
                long read = bench.readMeanwhile(mirror, end.getKey().partition());
                if (read < end.getValue()) {
                    report.violated("the standby has " + read + " records of " + end.getKey() + ", and the source had "
                            + end.getValue());
                }
                records += read;
            }

            report.figure("records of the load read from the standby", records);
        }
    }
}
