package io.lograft.torture.scenario.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.TopicPartition;
import io.lograft.client.ConfigTarget;
import io.lograft.client.Consumer;
import io.lograft.client.ConsumerConfig;
import io.lograft.client.ConsumerRecord;
import io.lograft.client.LograftClient;
import io.lograft.client.QueueDescription;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.torture.cluster.Hosts;
import io.lograft.torture.cluster.LoopDisk;
import io.lograft.torture.cluster.NodeProcess;
import io.lograft.torture.cluster.NotInTimeException;
import io.lograft.torture.network.Network;
import io.lograft.torture.network.Traffic;
import io.lograft.torture.queue.QueueHistory;
import io.lograft.torture.queue.QueueLoad;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.LoopGround;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Stage;
import io.lograft.torture.scenario.network.NetworkFault;
import io.lograft.torture.scenario.power.PowerCut;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Workers of Lograft's and of Kafka's client share one queue while nodes fail. */
public final class Queues implements BenchScenario {
    private static final String DEAD = "dead-jobs";
    private static final int PARTITIONS = 6;
    private static final long DISK_BYTES = 768L << 20;
    private static final long CALM_MS = 3_000;
    private static final long ISOLATED_MS = 5_000;
    private static final long RESUME_LIMIT_MS = 1_000;
    private static final long SETTLE_LIMIT_MS = 120_000;

    @Override
    public String name() {
        return "queues";
    }

    @Override
    public String summary() {
        return "a queue with workers of both clients under kills, network partitions and a power cut of all nodes: every record is accepted or dead-lettered, none returns, key order holds, and delivery resumes within 1 s of a leader's kill -9; needs root";
    }

    @Override
    public Closeable ground(Stage stage) throws IOException {
        return LoopGround.make(stage, DISK_BYTES);
    }

    @Override
    public Hosts hosts(Stage stage) throws IOException {
        return Network.make();
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        bench.view()
                .createTopic(
                        bench.cluster().node(1),
                        QueueLoad.TOPIC,
                        PARTITIONS,
                        Bench.NODES,
                        Map.of("segment.bytes", "1048576"));
        bench.view()
                .createTopic(
                        bench.cluster().node(1),
                        DEAD,
                        1,
                        Bench.NODES,
                        Map.of("segment.bytes", "1048576", QueueSettings.DEAD_LETTER_CONSENT, "true"));
        try (LograftClient control = bench.cluster().admin().connect()) {
            control.admin()
                    .alterConfig(
                            ConfigTarget.group(QueueLoad.QUEUE),
                            Map.of(
                                    QueueSettings.KEY_ORDER,
                                    "true",
                                    QueueSettings.DEAD_LETTER_TOPIC,
                                    DEAD,
                                    QueueSettings.OFFSET_RESET,
                                    "earliest"),
                            List.of())
                    .join();
            try (QueueLoad load = new QueueLoad(bench.cluster().admin(), bench.clock())) {
                for (int round = 0; round < bench.settings().roundsOr(1); round++) {
                    injectFaults(bench, report, load);
                }
                load.stopWriting();
                bench.await().until("the queue is empty", SETTLE_LIMIT_MS, () -> {
                    QueueDescription queue =
                            control.admin().queues().describe(QueueLoad.QUEUE).join();
                    return queue.partitions().stream()
                                    .allMatch(each -> each.getWaiting() == 0
                                            && each.getInFlight() + each.getDelayed() + each.getDeadPending() == 0)
                            ? null
                            : queue.partitions().toString();
                });
                load.stopWorking();
                check(control, load, report);
            }
        }
    }

    private static void injectFaults(Bench bench, Report report, QueueLoad load) throws Exception {
        for (NodeProcess node : bench.cluster().nodes()) {
            recover(bench, load);
            String role = bench.describe().controller() == node.id() ? " (the controller)" : "";
            node.kill();
            String what = "delivery resumes after kill -9 of node " + node.id() + role + ", ms";
            long resumedMs = awaitDeliveries(bench, load);
            report.figure(what, resumedMs);
            report.figure(
                    "of that, until the producer writes again after node " + node.id() + ", ms",
                    load.writtenMs().values().stream().max(Long::compare).orElse(resumedMs));
            report.limit(what, resumedMs, RESUME_LIMIT_MS);
        }
        for (NodeProcess node : bench.cluster().nodes()) {
            recover(bench, load);
            bench.network().cut(Traffic.between(node.host(), NetworkFault.others(bench, node)));
            bench.await().pass(ISOLATED_MS);
            bench.network().heal();
        }
        recover(bench, load);
        PowerCut.cutPower(bench.cluster().nodes());
        for (NodeProcess node : bench.cluster().nodes()) {
            new LoopDisk(node.dataDirectory()).restorePower();
        }
        recover(bench, load);
    }

    private static void recover(Bench bench, QueueLoad load) throws Exception {
        bench.cluster().start();
        bench.cluster().awaitReady();
        bench.awaitFullIsr();
        awaitDeliveries(bench, load);
        bench.progress("deliveries so far: " + load.history().deliveries());
        bench.await().pass(CALM_MS);
    }

    private static long awaitDeliveries(Bench bench, QueueLoad load) throws NotInTimeException {
        load.watch();
        bench.await()
                .until(
                        "every partition delivers new records",
                        SETTLE_LIMIT_MS,
                        () -> load.resumedMs().size() == PARTITIONS
                                ? null
                                : "only " + load.resumedMs().keySet());
        return Collections.max(load.resumedMs().values());
    }

    private static void check(LograftClient control, QueueLoad load, Report report) {
        List<QueueHistory.Job> jobs = read(control, QueueLoad.TOPIC).stream()
                .map(record -> new QueueHistory.Job(
                        new QueueHistory.Place(record.partition().partition(), record.offset()),
                        new String(record.key(), UTF_8)))
                .toList();
        List<QueueHistory.Place> dead = read(control, DEAD).stream()
                .map(letter -> QueueHistory.named(letter.headers()))
                .toList();
        report.figure("records in the queue", jobs.size());
        report.figure("deliveries", load.history().deliveries());
        report.figure("confirmed accepts and rejects", load.history().confirmations());
        report.figure("confirmed commits of Kafka's share consumers", load.kafkaConfirmations());
        report.figure("dead letters", dead.size());
        if (load.kafkaConfirmations() == 0) {
            report.violated("no share consumer of Kafka's had a commit confirmed");
        }
        load.history()
                .check(jobs, Set.copyOf(dead))
                .ifPresent(broken -> report.violated(broken.invariant() + ": " + broken.example()));
    }

    private static List<ConsumerRecord> read(LograftClient control, String topic) {
        List<ConsumerRecord> records = new ArrayList<>();
        try (Consumer consumer =
                control.consumer(ConsumerConfig.defaults().with(ConsumerConfig.AUTO_OFFSET_RESET, "earliest"))) {
            Map<TopicPartition, Long> ends = consumer.endOffsets(consumer.partitionsOf(topic));
            consumer.assign(ends.keySet());
            while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
                records.addAll(consumer.poll(Duration.ofMillis(100)));
            }
        }
        return records;
    }
}
