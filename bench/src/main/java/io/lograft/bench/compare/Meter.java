package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.LocalNodes;
import io.lograft.testkit.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Measures what a round costs the machine, including the write-back of the dirty pages that it leaves. */
@NullMarked
final class Meter {
    private static final double TICKS_PER_SECOND = 100;
    private static final double KIB = 1_024;
    private static final double NS_PER_SECOND = 1e9;
    /** user, nice, system, idle, iowait, irq, softirq */
    private static final int[] BUSY = {1, 2, 3, 6, 7};

    private final Contestant contestant;
    private final LocalNodes nodes;
    private final LocalNodes others;
    private final Clock clock;

    /** The other nodes run beside the contestant's, idle; their CPU time is not counted. */
    Meter(Contestant contestant, List<ProcessHandle> others, Clock clock) {
        this.contestant = contestant;
        this.nodes = new LocalNodes(contestant.nodes());
        this.others = new LocalNodes(others);
        this.clock = clock;
    }

    /** Runs one round. The system's CPU time includes the load generator's and the write-back's. */
    Map<Figure, Double> measure(Workload workload, Cell cell, long ms) throws IOException, InterruptedException {
        Commands.sync();
        long syncsBefore = contestant.syncs();
        double readBefore = sum("io", "read_bytes:");
        double nodesBefore = nodeCpuSeconds();
        double systemBefore = systemCpuSeconds();

        LoadFigures load = workload.run(ms);

        double nodeCpu = nodeCpuSeconds() - nodesBefore;
        double systemAtEnd = systemCpuSeconds();
        long endNs = clock.monotonicNs();
        Commands.sync();
        double writeBackSeconds = (clock.monotonicNs() - endNs) / NS_PER_SECOND;
        double systemAfter = systemCpuSeconds();
        long syncs = contestant.syncs() - syncsBefore;
        if (load.records() == 0) {
            throw new UnacknowledgedException("no record arrived");
        }

        double seconds = load.nanos() / NS_PER_SECOND;
        Map<Figure, Double> round = new EnumMap<>(Figure.class);
        round.putAll(workload.extras());
        round.put(Figure.P50, load.latencyMs().p50());
        round.put(Figure.P99, load.latencyMs().p99());
        round.put(Figure.P999, load.latencyMs().p999());
        round.put(Figure.WRITE_BACK, writeBackSeconds);
        round.put(Figure.WRITE_BACK_CPU, Math.max(0, systemAfter - systemAtEnd));
        round.put(Figure.RSS, residentMib());
        if (cell.load() == Cell.Load.CATCH_UP || cell.load() == Cell.Load.COLD_READ) {
            round.put(Figure.DISK_READ, (sum("io", "read_bytes:") - readBefore) / KIB / KIB / seconds);
        }
        if (cell.load() == Cell.Load.TRANSACTIONS) {
            double transactions = (double) load.records() / Callers.RECORDS_PER_TRANSACTION;
            round.put(Figure.TRANSACTIONS, transactions / seconds);
            round.put(Figure.NODE_CPU_EACH, 1_000 * nodeCpu / transactions);
            round.put(Figure.SYSTEM_CPU_EACH, 1_000 * (systemAfter - systemBefore) / transactions);
            round.put(Figure.SYNCS_EACH, syncs / transactions);
            return round;
        }
        round.put(Figure.RECORDS, load.recordsPerSecond());
        round.put(Figure.MIB, load.mibPerSecond());
        round.put(Figure.MIB_WITH_WRITE_BACK, load.mibPerSecond() * seconds / (seconds + writeBackSeconds));
        round.put(Figure.NODE_CPU, nodeCpu / load.gib());
        round.put(Figure.SYSTEM_CPU, (systemAfter - systemBefore) / load.gib());
        round.put(Figure.SYNCS, syncs / load.gib());
        return round;
    }

    double nodeCpuSeconds() {
        return nodes.cpuSeconds();
    }

    private double systemCpuSeconds() throws IOException {
        String[] columns = Files.readAllLines(Path.of("/proc/stat")).get(0).split("\\s+", -1);
        double ticks = 0;
        for (int column : BUSY) {
            ticks += Double.parseDouble(columns[column]);
        }
        return ticks / TICKS_PER_SECOND - others.cpuSeconds();
    }

    /** Of a node, on average. */
    double residentMib() throws IOException {
        return sum("status", "VmRSS:") / KIB / contestant.nodes().size();
    }

    /** Sums a field of a file in {@code /proc/PID} over the nodes. */
    private double sum(String file, String field) throws IOException {
        double sum = 0;
        for (ProcessHandle node : contestant.nodes()) {
            for (String line : Files.readAllLines(Path.of("/proc", Long.toString(node.pid()), file))) {
                if (line.startsWith(field)) {
                    sum += Double.parseDouble(line.replaceAll("[^0-9]", ""));
                }
            }
        }
        return sum;
    }
}
