package io.lograft.torture.scenario.queue;

import io.lograft.client.LograftClient;
import io.lograft.testkit.cluster.Hosts;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.LoopDisk;
import io.lograft.torture.network.Network;
import io.lograft.torture.network.Traffic;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.LoopGround;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Stage;
import io.lograft.torture.scenario.network.NetworkFault;
import io.lograft.torture.scenario.power.PowerCut;
import java.io.Closeable;
import java.io.IOException;

/** Workers of Lograft's and of Kafka's client share one queue while nodes fail. */
public final class Queues implements BenchScenario {
    private static final long DISK_BYTES = 768L << 20;
    private static final long CALM_MS = 3_000;
    private static final long ISOLATED_MS = 5_000;

    @Override
    public String name() {
        return "queues";
    }

    @Override
    public String summary() {
        return "a queue with workers of both clients under kills, network partitions and a power cut of all"
                + " nodes: every record is accepted or dead-lettered, none returns, key order holds, and delivery"
                + " resumes after a leader's kill -9; needs root";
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
        try (LograftClient control = bench.cluster().admin().connect();
                CheckedQueue queue = new CheckedQueue(bench, control)) {
            for (int round = 0; round < bench.settings().roundsOr(1); round++) {
                injectFaults(bench, report, queue);
            }
            queue.finish(report);
        }
    }

    private static void injectFaults(Bench bench, Report report, CheckedQueue queue) throws Exception {
        for (NodeProcess node : bench.cluster().nodes()) {
            recover(bench, queue);
            String role = bench.describe().controller() == node.id() ? " (the controller)" : "";
            long killedMs = bench.nowMs();
            node.kill();
            long exitMs = bench.nowMs() - killedMs;
            String what = "delivery resumes after kill -9 of node " + node.id() + role + ", ms";
            long resumedMs = exitMs + queue.awaitDeliveries();
            report.figure(what, resumedMs);
            report.figure(
                    "of that, until the producer writes again after node " + node.id() + ", ms",
                    queue.load().writtenMs().values().stream()
                            .max(Long::compare)
                            .map(writtenMs -> exitMs + writtenMs)
                            .orElse(resumedMs));
            report.time(what, resumedMs);
        }
        for (NodeProcess node : bench.cluster().nodes()) {
            recover(bench, queue);
            bench.network().cut(Traffic.between(node.host(), NetworkFault.others(bench, node)));
            bench.await().pass(ISOLATED_MS);
            bench.network().heal();
        }
        recover(bench, queue);
        PowerCut.cutPower(bench.cluster().nodes());
        for (NodeProcess node : bench.cluster().nodes()) {
            new LoopDisk(node.dataDirectory()).restorePower();
        }
        recover(bench, queue);
    }

    private static void recover(Bench bench, CheckedQueue queue) throws Exception {
        bench.cluster().start();
        bench.cluster().awaitReady();
        bench.awaitFullIsr();
        queue.awaitDeliveries();
        bench.progress("deliveries so far: " + queue.load().history().deliveries());
        bench.await().pass(CALM_MS);
    }
}
