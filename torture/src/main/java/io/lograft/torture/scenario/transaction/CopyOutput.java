package io.lograft.torture.scenario.transaction;

import io.lograft.client.Admin;
import io.lograft.client.LograftClient;
import io.lograft.client.Producer;
import io.lograft.client.ProducerRecord;
import io.lograft.testkit.NotInTimeException;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.transaction.CopyApplication;
import io.lograft.torture.transaction.JournalEntry;
import io.lograft.torture.transaction.JournalEntry.Kind;
import io.lograft.torture.transaction.Output;
import io.lograft.torture.transaction.OutputReader;
import io.lograft.torture.transaction.TransactionChecker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The topic that the copy applications write. It is read while they run, and checked afterwards. Used by one thread. */
@NullMarked
public final class CopyOutput implements AutoCloseable {
    private static final long SETTLE_LIMIT_MS = 6L * CopyApplication.TRANSACTION_TIMEOUT_MS;

    private final Bench bench;
    private final Report report;
    private final ClusterClient client;
    private final OutputReader live;
    private List<JournalEntry> journal = List.of();
    private Map<Integer, Long> offsets = Map.of();

    /** Creates the topic. */
    public CopyOutput(Bench bench, Report report, ClusterClient client) throws IOException {
        this.bench = bench;
        this.report = report;
        this.client = client;
        bench.view()
                .createTopic(
                        bench.cluster().node(1),
                        Output.TOPIC,
                        Output.PARTITIONS,
                        Bench.NODES,
                        Map.of("segment.bytes", "1048576"));
        this.live = new OutputReader(client);
    }

    /** Lets the applications catch up, stops them with {@code stop}, which returns their journals, and checks the output. */
    public void finish(Callable<List<JournalEntry>> stop) throws Exception {
        try (LograftClient control = bench.cluster().admin().connect()) {
            awaitCaughtUp(control.admin());
            journal = stop.call();
            count(journal);
            endOutput(control);
            offsets = committedOffsets(control.admin());
        }
        check("during the faults", live);
        checkAgain("afterwards", client);
    }

    /** Reads the output from its beginning, after {@link #finish}. */
    public void checkAgain(String when, ClusterClient through) {
        try (OutputReader again = new OutputReader(through)) {
            check(when, again);
        }
    }

    /** Pending offsets that never end would stall their partition. */
    private void awaitCaughtUp(Admin admin) throws Exception {
        for (int i = 0; i < bench.settings().load().partitions(); i++) {
            int partition = i;
            long end = client.endOffset(Bench.TOPIC, partition);
            expect(
                    "input partition " + partition + " is consumed up to " + end,
                    () -> committedOffsets(admin).getOrDefault(partition, 0L) >= end);
        }
    }

    private void endOutput(LograftClient control) {
        expect(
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

    private void count(List<JournalEntry> journal) {
        Map<Kind, Long> counts =
                journal.stream().collect(Collectors.groupingBy(JournalEntry::kind, Collectors.counting()));
        report.figure("transactions begun", counts.getOrDefault(Kind.BEGIN, 0L));
        report.figure("commits acknowledged", counts.getOrDefault(Kind.COMMITTED, 0L));
        report.figure("aborts acknowledged", counts.getOrDefault(Kind.ABORTED, 0L));
        report.figure("errors that reached an application", counts.getOrDefault(Kind.FAILED, 0L));
    }

    private void check(String when, OutputReader reader) {
        boolean advancing = true;
        while (advancing && !reader.unfinished().isEmpty()) {
            int before = reader.count();
            advancing = expect(
                    "the output is read to its end",
                    () -> reader.count() > before || reader.unfinished().isEmpty());
        }
        List<Output> outputs = reader.outputs();
        report.figure("output records read " + when, outputs.size());
        TransactionChecker.check(journal, outputs, offsets, reader.unfinished())
                .forEach((anomaly, example) -> report.violated(anomaly + ", read " + when + ": " + example));
    }

    /** Notes a timeout instead of throwing it, so that the checker still runs. Returns whether the condition was met. */
    private boolean expect(String what, BooleanSupplier condition) {
        try {
            bench.await().until(what, SETTLE_LIMIT_MS, () -> condition.getAsBoolean() ? null : "still waiting");
            return true;
        } catch (NotInTimeException late) {
            report.violated(Report.described(late));
            return false;
        }
    }

    @Override
    public void close() {
        live.close();
    }
}
