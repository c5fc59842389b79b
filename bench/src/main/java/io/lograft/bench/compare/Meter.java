package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.LocalNodes;
import io.lograft.testkit.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Measures what a slice costs the machine, including the write-back of the dirty pages that it leaves. */
@NullMarked
final class Meter {

    private static final double KIB = 1_024;
    private static final double NS_PER_SECOND = 1e9;
    /** The columns of /proc/stat for user, nice, system, irq and softirq. */
    private static final int[] BUSY = {1, 2, 3, 6, 7};

    /** Those for idle, iowait and steal. */
    private static final int[] NOT_BUSY = {4, 5, 8};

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

    /** Runs one slice. The system's CPU time includes the load generator's and the write-back's. */
    Slice measure(Workload workload, Cell cell, long ms) throws IOException, InterruptedException {
        Commands.sync();
        long syncsBefore = contestant.syncs();
        double readBefore = sum("io", "read_bytes:");
        ThreadTimes threadsBefore = ThreadTimes.of(contestant.nodes());
        Sample start = sample();

        LoadFigures load = workload.run(ms);

        Sample end = sample();
        Commands.sync();
        Sample synced = sample();
        ThreadTimes threads = ThreadTimes.of(contestant.nodes());
        long syncs = contestant.syncs() - syncsBefore;
        if (load.records() == 0) {
            throw new UnacknowledgedException("no record arrived");
        }

        double seconds = load.nanos() / NS_PER_SECOND;
        double nodeCpu = end.nodeCpu() - start.nodeCpu();
        double systemCpu = synced.systemCpu() - start.systemCpu();
        double writeBackSeconds = (synced.ns() - end.ns()) / NS_PER_SECOND;
        double writeBackCpu = Math.max(0, synced.systemCpu() - end.systemCpu());
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        figures.putAll(workload.extras());
        figures.put(Figure.P50, load.latencyMs().p50());
        figures.put(Figure.P99, load.latencyMs().p99());
        figures.put(Figure.P999, load.latencyMs().p999());
        figures.put(Figure.UTILIZATION, 100 * (end.busy() - start.busy()) / (end.total() - start.total()));
        figures.put(Figure.WRITE_BACK, writeBackSeconds);
        figures.put(Figure.WRITE_BACK_CPU, writeBackCpu);
        figures.put(Figure.RSS, residentMib());
        if (cell.load() == Cell.Load.CATCH_UP || cell.load() == Cell.Load.COLD_READ) {
            figures.put(Figure.DISK_READ, (sum("io", "read_bytes:") - readBefore) / KIB / KIB / seconds);
        }
        if (cell.countsWrites() && syncs > 0) {
            figures.put(Figure.SYNC_SIZE, load.bytes() / KIB * Contestant.REPLICAS / syncs);
        }
        if (cell.load() == Cell.Load.TRANSACTIONS) {
            double transactions = (double) load.records() / Callers.RECORDS_PER_TRANSACTION;
            figures.put(Figure.TRANSACTIONS, transactions / seconds);
            figures.put(Figure.NODE_CPU_EACH, 1_000 * nodeCpu / transactions);
            figures.put(Figure.SYSTEM_CPU_EACH, 1_000 * systemCpu / transactions);
            figures.put(Figure.SYNCS_EACH, syncs / transactions);
        } else {
            figures.put(Figure.RECORDS, load.recordsPerSecond());
            figures.put(Figure.MIB, load.mibPerSecond());
            figures.put(Figure.MIB_WITH_WRITE_BACK, load.mibPerSecond() * seconds / (seconds + writeBackSeconds));
            figures.put(Figure.NODE_CPU, nodeCpu / load.gib());
            figures.put(Figure.NODE_CPU_WITH_WRITE_BACK, (nodeCpu + writeBackCpu) / load.gib());
            figures.put(Figure.SYSTEM_CPU, systemCpu / load.gib());
            figures.put(Figure.SYNCS, syncs / load.gib());
        }
        return new Slice(figures, threads.since(threadsBefore, load.gib()));
    }

    /** CPU seconds so far: of the contestant's nodes, of the other nodes, and of all cores while they were busy and in total. */
    private record Sample(long ns, double nodeCpu, double otherCpu, double busy, double total) {
        double systemCpu() {
            return busy - otherCpu;
        }
    }

    private Sample sample() throws IOException {
        String[] columns = Files.readAllLines(Path.of("/proc/stat")).get(0).split("\\s+", -1);
        double busy = seconds(columns, BUSY);
        return new Sample(
                clock.monotonicNs(), nodes.cpuSeconds(), others.cpuSeconds(), busy, busy + seconds(columns, NOT_BUSY));
    }

    private static double seconds(String[] columns, int[] chosen) {
        return Arrays.stream(chosen)
                        .mapToDouble(column -> Double.parseDouble(columns[column]))
                        .sum()
                / ThreadTimes.TICKS_PER_SECOND;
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
