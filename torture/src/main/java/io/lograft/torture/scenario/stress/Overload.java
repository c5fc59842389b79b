package io.lograft.torture.scenario.stress;

import io.lograft.base.Address;
import io.lograft.base.TopicPartition;
import io.lograft.client.LograftClient;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.Hosts;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.overload.Backlog;
import io.lograft.torture.overload.ConsumerCrowd;
import io.lograft.torture.overload.Consumers;
import io.lograft.torture.overload.KafkaConsumers;
import io.lograft.torture.overload.WriterCrowd;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Settings;
import io.lograft.torture.scenario.harness.Stage;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Three nodes with a 256 MB heap serve every kind of crowd at once, beside the usual checked producer.
 *
 * @param divisor 1 for the full run; a larger one reduces the data, producers and groups, but not the number of consumers
 */
@NullMarked
public record Overload(int divisor) implements BenchScenario {
    private static final int CONSUMERS = 1_000;
    private static final int STALLED_CONSUMERS = 200;

    private static final long LIMIT_MS = 1_200_000;

    @Override
    public String name() {
        return "overload";
    }

    @Override
    public String summary() {
        return "256 MB heaps, 1,000 consumers catching up, 200 that stop reading, 8 MiB records, 100,000"
                + " producers, 5,000 groups: no node exits or is fenced, and no send of a steady producer fails";
    }

    @Override
    public NodeCommand firstCommand(Settings settings) {
        return settings.command().withHeap("-Xmx256m");
    }

    @Override
    public Hosts hosts(Stage stage) {
        return Hosts.LOOPBACK;
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        Map<Integer, Address> nodes = bench.cluster().nodes().stream()
                .collect(Collectors.toMap(
                        NodeProcess::id, node -> node.addresses().client()));
        long fencings = sum(bench, "lograft_controller_fencings_total");
        long startNs = bench.nowNs();
        try (LograftClient client = bench.cluster().admin().connect();
                Consumers reading = consumers(bench, nodes);
                Consumers stalled = consumers(bench, nodes)) {
            overload(bench, report, new WriterCrowd(client), reading, stalled);
        }
        report.figure("longest wait of the steady producer, ms", bench.gapMsSince(startNs));
        report.time("longest wait of the steady producer, ms", bench.gapMsSince(startNs));
        report.atMost("failed sends of the steady producer", bench.workload().failed(), 0);
        report.atMost("brokers fenced", sum(bench, "lograft_controller_fencings_total") - fencings, 0);
        report.figure("streams ended for memory", sum(bench, "lograft_memory_rejections_total"));
        report.figure("producers evicted", sum(bench, "lograft_producer_evictions_total"));
        report.figure("ISR shrinks", sum(bench, "lograft_isr_shrinks_total"));
        report.figure(
                "largest resident set, MiB",
                bench.cluster().nodes().stream()
                                .mapToLong(NodeProcess::residentKib)
                                .max()
                                .orElseThrow()
                        >> 10);
    }

    private void overload(Bench bench, Report report, WriterCrowd writers, Consumers reading, Consumers stalled)
            throws NotInTimeException {
        Backlog small = writers.fill("backlog", 12, 1_000 / divisor, 1_000);
        Backlog large = writers.fill("large-backlog", 3, 1, WriterCrowd.LARGE_RECORD_BYTES);
        int largeReading = CONSUMERS / 10 / divisor;
        int largeStalled = Math.max(4, STALLED_CONSUMERS / 10 / divisor);
        reading.connect(CONSUMERS - largeReading, small, bench.await());
        reading.connect(largeReading, large, bench.await());
        stalled.connect(STALLED_CONSUMERS - largeStalled, small, bench.await());
        stalled.connect(largeStalled, large, bench.await());

        stalled.subscribe();
        reading.subscribe();
        await(
                bench,
                report,
                Map.of(
                        "consumers caught up", reading.read(),
                        "8 MiB producers done", inBackground(() -> produceLarge(bench, writers)),
                        "short-lived producers done",
                                inBackground(() -> writers.produceOnceEach("jobs", 100_000 / divisor, 10)),
                        "groups done",
                                inBackground(() ->
                                        writers.commitOnceEach(new TopicPartition("backlog", 0), 5_000 / divisor))));
        await(bench, report, Map.of("stalled consumers resumed and caught up", stalled.read()));
    }

    private static Consumers consumers(Bench bench, Map<Integer, Address> nodes) {
        return bench.usesKafkaClient()
                ? new KafkaConsumers(bench.cluster().admin())
                : new ConsumerCrowd(nodes, bench.cluster().admin(), bench.clock());
    }

    private void produceLarge(Bench bench, WriterCrowd writers) {
        int producers = Math.max(12, 36 / divisor);
        if (bench.usesKafkaClient()) {
            writers.produceOnceEachWithKafka(
                    bench.cluster().admin(), "large", producers, WriterCrowd.LARGE_RECORD_BYTES);
        } else {
            writers.produceOnceEach("large", producers, WriterCrowd.LARGE_RECORD_BYTES);
        }
    }

    private static CompletableFuture<?> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, task -> {
            Thread thread = new Thread(task, "overload");
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** Waits until all tasks have ended, or a node has. */
    private static void await(Bench bench, Report report, Map<String, CompletableFuture<?>> tasks)
            throws NotInTimeException {
        long startMs = bench.nowMs();
        Set<String> open = new TreeSet<>(tasks.keySet());
        bench.await().until("the crowds finish", LIMIT_MS, () -> {
            tasks.forEach((name, task) -> {
                if (task.isDone() && open.remove(name)) {
                    bench.progress(name);
                    report.figure(name + ", ms", bench.nowMs() - startMs);
                }
            });
            boolean alive = bench.cluster().nodes().stream().allMatch(NodeProcess::isAlive);
            return open.isEmpty() || !alive ? null : "waiting for " + open;
        });
        if (!open.isEmpty()) {
            throw new IllegalStateException("a node exited before: " + open);
        }
        tasks.values().forEach(CompletableFuture::join);
    }

    private static long sum(Bench bench, String metric) throws NotInTimeException {
        Map<Integer, Double> values = new TreeMap<>();
        for (NodeProcess node : bench.cluster().nodes()) {
            bench.await().until("node " + node.id() + " reports " + metric, 30_000, () -> {
                values.put(node.id(), node.figure(metric));
                return null;
            });
        }
        return values.values().stream().mapToLong(Double::longValue).sum();
    }
}
