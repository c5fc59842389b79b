package io.lograft.torture.scenario.transaction;

import io.lograft.client.Admin;
import io.lograft.client.LograftClient;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.torture.cluster.Hosts;
import io.lograft.torture.cluster.NotInTimeException;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.network.Network;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.LoopGround;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Stage;
import io.lograft.torture.scenario.transaction.TransactionFaults.Fault;
import io.lograft.torture.transaction.CopyApplication;
import io.lograft.torture.transaction.JournalEntry;
import io.lograft.torture.transaction.JournalEntry.Kind;
import io.lograft.torture.transaction.Output;
import io.lograft.torture.transaction.OutputReader;
import io.lograft.torture.transaction.TransactionChecker;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Applications copy the checked load exactly once while nodes, clients and the network fail. */
public final class Transactions implements BenchScenario {
    private static final long DISK_BYTES = 768L << 20;
    private static final long CALM_MS = 3_000;
    private static final long SETTLE_LIMIT_MS = 6L * CopyApplication.TRANSACTION_TIMEOUT_MS;
    private static final List<Fault> ROUND = List.of(
            Fault.END_DELAYED,
            Fault.COORDINATOR_KILLED,
            Fault.CLIENT_KILLED,
            Fault.LEADER_KILLED,
            Fault.CLIENT_FENCED,
            Fault.COORDINATOR_ISOLATED,
            Fault.COORDINATOR_KILLED,
            Fault.CLIENT_REPLACED,
            Fault.POWER_CUT,
            Fault.CLIENT_ISOLATED,
            Fault.END_DELAYED,
            Fault.COORDINATOR_KILLED);

    @Override
    public String name() {
        return "transactions";
    }

    @Override
    public String summary() {
        return "consume-transform-produce under kills, network partitions, delayed commits and a power cut of all nodes:"
                + " exactly-once output, and commits resume within 2 s of the coordinator's kill -9; needs root";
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
    public String obstacleToSecure() {
        return "its relay reads plaintext requests";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        bench.view()
                .createTopic(
                        bench.cluster().node(1),
                        Output.TOPIC,
                        Output.PARTITIONS,
                        Bench.NODES,
                        Map.of("segment.bytes", "1048576"));
        try (ClusterClient client = bench.newClient();
                OutputReader live = new OutputReader(client);
                TransactionFaults faults = new TransactionFaults(bench, report)) {
            faults.start();
            for (int round = 0; round < bench.settings().roundsOr(1); round++) {
                for (Fault fault : ROUND) {
                    bench.await().pass(CALM_MS);
                    faults.inject(fault);
                }
            }
            try (LograftClient control = bench.cluster().admin().connect()) {
                awaitCaughtUp(bench, report, client, control.admin());
                List<JournalEntry> journal = faults.finish();
                count(journal, report);
                endOutput(bench, report, control);
                Map<Integer, Long> offsets = committedOffsets(control.admin());
                check(bench, report, "during the faults", live, journal, offsets);
                try (OutputReader again = new OutputReader(client)) {
                    check(bench, report, "afterwards", again, journal, offsets);
                }
            }
        }
    }

    /** Pending offsets that never end would stall their partition. */
    private static void awaitCaughtUp(Bench bench, Report report, ClusterClient client, Admin admin) throws Exception {
        for (int i = 0; i < bench.settings().load().partitions(); i++) {
            int partition = i;
            long end = client.endOffset(Bench.TOPIC, partition);
            expect(
                    bench,
                    report,
                    "input partition " + partition + " is consumed up to " + end,
                    () -> committedOffsets(admin).getOrDefault(partition, 0L) >= end);
        }
    }

    private static void endOutput(Bench bench, Report report, LograftClient control) {
        expect(
                bench,
                report,
                "no coordinator has an open transaction",
                () -> control.admin().listTransactions().join().stream()
                        .noneMatch(one -> one.state().isOpen()));
        try (Producer producer = control.producer()) {
            for (int partition = 0; partition < Output.PARTITIONS; partition++) {
                producer.send(new ProducerRecord(Output.TOPIC, new byte[0]).withPartition(partition))
                        .join();
            }
        }
    }

    private static Map<Integer, Long> committedOffsets(Admin admin) {
        Map<Integer, Long> offsets = new TreeMap<>();
        admin.listGroupOffsets(CopyApplication.GROUP)
                .join()
                .forEach((partition, committed) -> offsets.put(partition.partition(), committed.offset()));
        return offsets;
    }

    private static void count(List<JournalEntry> journal, Report report) {
        Map<Kind, Long> counts =
                journal.stream().collect(Collectors.groupingBy(JournalEntry::kind, Collectors.counting()));
        report.figure("transactions begun", counts.getOrDefault(Kind.BEGIN, 0L));
        report.figure("commits acknowledged", counts.getOrDefault(Kind.COMMITTED, 0L));
        report.figure("aborts acknowledged", counts.getOrDefault(Kind.ABORTED, 0L));
        report.figure("errors that reached an application", counts.getOrDefault(Kind.FAILED, 0L));
    }

    private static void check(
            Bench bench,
            Report report,
            String when,
            OutputReader reader,
            List<JournalEntry> journal,
            Map<Integer, Long> offsets) {
        expect(
                bench,
                report,
                "the output is read to its end",
                () -> reader.unfinished().isEmpty());
        List<Output> outputs = reader.outputs();
        report.figure("output records read " + when, outputs.size());
        TransactionChecker.check(journal, outputs, offsets, reader.unfinished())
                .forEach((anomaly, example) -> report.violated(anomaly + ", read " + when + ": " + example));
    }

    /** Notes a timeout instead of throwing it, so that the checker still runs. */
    private static void expect(Bench bench, Report report, String what, BooleanSupplier condition) {
        try {
            bench.await().until(what, SETTLE_LIMIT_MS, () -> condition.getAsBoolean() ? null : "still waiting");
        } catch (NotInTimeException late) {
            report.violated(Report.described(late));
        }
    }
}
