package io.lograft.bench.queue;

import io.lograft.bench.ReportCommand;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.client.Admin;
import io.lograft.client.ConfigTarget;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.testkit.kafka.KafkaJava;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench/queues}: a backlog that is worked off through the kill of leaders, or by many workers. */
@Command(description = "Measure a queue on three nodes. bench/compare has its throughput beside Kafka's.")
public final class QueuesCommand extends ReportCommand {
    private static final String TOPIC = "jobs";
    private static final int PARTITIONS = 6;
    private static final int NODES = 3;
    private static final int BACKLOG_RECORDS = 2_000_000;
    private static final int FAILOVER_WORKERS = 6;
    private static final long FAILOVER_HANDLE_MS = 5;
    private static final long CROWD_HANDLE_MS = 500;

    private static final long KILLED_SECONDS = 4;
    private static final long ROUND_SECONDS = 10;
    private static final long RECOVERY_SECONDS_MAX = 300;

    private enum Cell {
        FAILOVER,
        WORKERS
    }

    @Parameters(
            description =
                    "failover: the longest pause of a partition after a kill -9; workers: many workers on 256 MB heaps.")
    private Cell cell = Cell.FAILOVER;

    @Option(names = "--client", description = "grpc or kafka.")
    private Workers.Protocol protocol = Workers.Protocol.GRPC;

    @Option(names = "--workers", description = "Their number in the cell workers.")
    private int crowd = 1_000;

    @Option(names = "--rounds", description = "Kills, or rounds of 10 s.")
    private int rounds = 6;

    @Option(
            names = "--warm-up",
            description = "Seconds before the first round, and between a restart and the next kill.")
    private int warmUpSeconds = 30;

    @Option(
            names = "--freeze",
            description = "In the cell workers: then freeze all nodes for this many seconds, and time the recovery.")
    private int freezeSeconds;

    @Override
    protected int run(Path work) throws Exception {
        boolean kills = cell == Cell.FAILOVER;
        require(
                !kills || freezeSeconds <= 0,
                "--freeze does not apply to the cell failover; use it with the cell workers");
        try (LograftCluster cluster = LograftCluster.withHeap(
                        kills ? KafkaJava.HEAP_LIMIT : "-Xmx256m",
                        work.resolve("lograft"),
                        distribution(),
                        null,
                        Map.of());
                LograftClient client = cluster.admin().connect()) {
            fill(client);
            Workers workers =
                    new Workers(cluster.admin(), TOPIC, PARTITIONS, kills ? FAILOVER_HANDLE_MS : CROWD_HANDLE_MS);
            workers.start(protocol, kills ? FAILOVER_WORKERS : crowd);
            if (kills) {
                killInTurn(cluster, client.admin(), workers);
            } else {
                TimeUnit.SECONDS.sleep(warmUpSeconds);
                watch(cluster, workers);
                if (freezeSeconds > 0) {
                    freeze(cluster, workers);
                }
            }
            workers.stop();
        }
        results.save(("queue-" + cell + "-" + protocol).toLowerCase(Locale.ROOT));
        return 0;
    }

    private static void fill(LograftClient client) {
        client.admin().createTopic(new NewTopic(TOPIC, PARTITIONS, NODES)).join();
        client.admin()
                .alterConfig(ConfigTarget.group(TOPIC), Map.of("share.auto.offset.reset", "earliest"), List.of())
                .join();
        byte[] value = new byte[100];
        try (Producer producer = client.producer()) {
            for (int i = 0; i < BACKLOG_RECORDS; i++) {
                var unused = producer.send(new ProducerRecord(TOPIC, null, value).withPartition(i % PARTITIONS));
            }
        }
    }

    private void killInTurn(LograftCluster cluster, Admin admin, Workers workers) throws Exception {
        List<Long> gapsMs = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            cluster.restore(admin, TOPIC);
            TimeUnit.SECONDS.sleep(warmUpSeconds);
            int victim = round % NODES + 1;
            boolean controller = admin.describeCluster().join().controllerId() == victim;
            workers.endPeriod();
            cluster.processes().get(victim - 1).destroyForcibly();
            TimeUnit.SECONDS.sleep(KILLED_SECONDS);
            Workers.Period period = workers.endPeriod();
            gapsMs.add(period.gapMs());
            results.add((controller ? "controller" : "another node") + ": pause, ms", (double) period.gapMs());
            results.add("repeats", (double) period.repeats());
            System.out.printf(
                    Locale.ROOT,
                    "kill of node %d%s: pause %d ms, %d repeats%n",
                    victim,
                    controller ? ", the controller" : "",
                    period.gapMs(),
                    period.repeats());
            cluster.startStopped();
        }
        List<Long> sorted = gapsMs.stream().sorted().toList();
        System.out.printf(
                Locale.ROOT,
                "median %d ms, worst %d ms%n",
                (sorted.get((rounds - 1) / 2) + sorted.get(rounds / 2)) / 2,
                sorted.get(rounds - 1));
    }

    private void freeze(LograftCluster cluster, Workers workers) throws Exception {
        try {
            for (NodeProcess node : cluster.nodes()) {
                node.stop();
            }
            TimeUnit.SECONDS.sleep(freezeSeconds);
            workers.endPeriod();
        } finally {
            for (NodeProcess node : cluster.nodes()) {
                node.resume();
            }
        }
        for (long seconds = ROUND_SECONDS; seconds <= RECOVERY_SECONDS_MAX; seconds += ROUND_SECONDS) {
            Workers.Period period = round(seconds + " s after the freeze", workers);
            if (period.busyWorkers() == crowd && period.repeats() == 0) {
                return;
            }
        }
        throw new IllegalStateException(
                "the workers had not recovered " + RECOVERY_SECONDS_MAX + " s after the freeze");
    }

    private Workers.Period round(String name, Workers workers) throws InterruptedException {
        TimeUnit.SECONDS.sleep(ROUND_SECONDS);
        Workers.Period period = workers.endPeriod();
        System.out.printf(
                Locale.ROOT,
                "%s: %.0f of at most %d records/s, %d workers had records, %d repeats%n",
                name,
                period.perSecond(),
                crowd * 1_000L / CROWD_HANDLE_MS,
                period.busyWorkers(),
                period.repeats());
        return period;
    }

    private void watch(LograftCluster cluster, Workers workers) throws Exception {
        System.out.printf(
                Locale.ROOT, "warm-up: %d repeats%n", workers.endPeriod().repeats());
        for (int round = 1; round <= rounds; round++) {
            results.add("records/s", round("round " + round, workers).perSecond());
        }
        System.out.printf(
                Locale.ROOT,
                "live heap of the %d running nodes: %d MiB%n",
                cluster.processes().size(),
                cluster.liveHeapBytes() >> 20);
    }
}
