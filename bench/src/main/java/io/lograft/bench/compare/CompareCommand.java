package io.lograft.bench.compare;

import io.lograft.bench.ReportCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** The command behind {@code bench/compare}. */
@Command(
        sortOptions = false,
        description = {
            "Load two clusters in short alternating slices, in both start orders, and print their ratios with 95%% intervals.",
            "Three nodes each, replication factor 3, two in sync, acks=all, idempotent. Needs Linux. The default cells take up to three hours."
        })
@NullMarked
public final class CompareCommand extends ReportCommand {
    private static final Schedule QUICK = new Schedule(4, 3_000, 15_000, 900_000);
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");
    private static final int BACKLOG_RECORDS_PER_MIB = (1 << 20) / Cell.CATCH_UP.recordBytes();

    @Option(
            names = "--cell",
            split = ",",
            paramLabel = "CELL",
            description = "Workloads to compare: ${COMPLETION-CANDIDATES}.")
    private List<Cell> cells = Cell.DEFAULT;

    @Option(
            names = "--competitors",
            split = ",",
            paramLabel = "NAME",
            showDefaultValue = Visibility.NEVER,
            description =
                    "Two or more, instead of the cell's own pair. Each is paired with the last one, and divided by it. "
                            + "lograft (fsync before acknowledgement), lograft-async (flush=async), lograft-kafka-client (Lograft with Kafka's client), "
                            + "lograft-stub (with a generated gRPC stub), lograft-baseline (the distribution in $LOGRAFT_BASELINE), "
                            + "lograft-baseline-kafka-client, lograft-baseline-stub, kafka (defaults), kafka-fsync (flush.messages=1), "
                            + "kafka-serial (defaults, with the serial collector).")
    private List<Competitor> competitors = List.of();

    @Option(
            names = "--pairs",
            description = "Pairs of slices in each start order: an even number, or a multiple of three for an outage.")
    private int pairs = 16;

    @Option(names = "--seconds", description = "Seconds per slice.")
    private int sliceSeconds = 5;

    @Option(names = "--warm-up", description = "Seconds of warm-up for each side in each start order.")
    private int warmUpSeconds = 90;

    @Option(
            names = "--minutes",
            description =
                    "Time limit of a comparison. It takes fewer pairs to keep the limit, but at least two in each start order.")
    private int limitMinutes = 15;

    @Option(names = "--quick", description = "Instead of the four options above: 4 pairs of 3 s after 15 s of warm-up.")
    private boolean quick;

    @Option(
            names = "--backlog",
            paramLabel = "MIB",
            description = "Size of the topic that catch-up, subscribe and cold-read read.")
    private int backlogMib = 1_024;

    @Option(
            names = "--tls",
            description =
                    "Use TLS for clients and between nodes, client certificates and ACLs, equal for all competitors.")
    private boolean useTls;

    @Option(
            names = "--fio",
            description = "Also measure the disk's limit with fio, which adds about a minute to a comparison.")
    private boolean fio;

    @Override
    protected int run(Path work) throws Exception {
        Schedule schedule = schedule();
        require(backlogMib >= 1, "--backlog must be at least 1, was " + backlogMib);
        require(competitors.size() != 1, "--competitors needs at least two names, but got " + competitors);
        for (Cell cell : cells) {
            require(
                    cell.hasStubLoad() || competitors.stream().noneMatch(Competitor::usesStub),
                    "the cell " + cell + " has no load for a stub; choose from "
                            + Stream.of(Cell.values()).filter(Cell::hasStubLoad).toList());
            require(
                    cell.load() != Cell.Load.OUTAGE || Outage.COMPETITORS.containsAll(competitors),
                    "the cell " + cell + " cannot run " + competitors + "; use only " + Outage.COMPETITORS);
        }
        if (fio) {
            DiskLimit.requireFio();
        }
        refuseMemory(work);
        refuseFullDisk(work, schedule);
        EqualTls tls = useTls ? new EqualTls(work.resolve("tls")) : null;
        if (tls != null) {
            System.out.println(tls + ", client certificates, ACLs");
        }
        Comparison.Setup setup = new Comparison.Setup(schedule, (long) backlogMib * BACKLOG_RECORDS_PER_MIB, tls, fio);
        List<String> failed = new ArrayList<>();
        for (Comparison comparison : comparisons(setup)) {
            try {
                Report report = comparison.run(work);
                System.out.print(report.markdown());
                results.save(comparison.name(), report.run(results.command()));
            } catch (IOException | RuntimeException failure) {
                System.err.println(comparison.name() + " failed: " + failure);
                failed.add(comparison.name());
            }
        }
        if (!failed.isEmpty()) {
            throw new IOException("the comparisons " + failed + " failed, see above; the others are saved");
        }
        return 0;
    }

    Schedule schedule() {
        boolean outages = cells.stream().allMatch(cell -> cell.load() == Cell.Load.OUTAGE);
        require(pairs >= 2 && (outages || pairs % 2 == 0), "--pairs must be even and at least 2, was " + pairs);
        require(sliceSeconds >= 1, "--seconds must be at least 1, was " + sliceSeconds);
        require(warmUpSeconds >= 0, "--warm-up must be at least 0, was " + warmUpSeconds);
        require(limitMinutes >= 1, "--minutes must be at least 1, was " + limitMinutes);
        return quick
                ? QUICK
                : new Schedule(pairs, sliceSeconds * 1_000L, warmUpSeconds * 1_000L, limitMinutes * 60_000L);
    }

    List<Comparison> comparisons(Comparison.Setup setup) {
        List<Comparison> comparisons = new ArrayList<>();
        for (Cell cell : cells) {
            List<Competitor> named = competitors.isEmpty() ? cell.pair() : competitors;
            int last = named.size() - 1;
            named.subList(0, last)
                    .forEach(subject -> comparisons.add(new Comparison(cell, subject, named.get(last), setup)));
        }
        return comparisons;
    }

    private static void refuseFullDisk(Path path, Schedule schedule) throws IOException {
        long freeGib = Files.getFileStore(path).getUsableSpace() >> 30;
        long loadMs = Math.min(Trial.TOPIC_MS, Math.max(schedule.warmUpMs(), schedule.pairs() * schedule.sliceMs()));
        long seconds = Math.max(schedule.sliceMs(), loadMs) / 1_000;
        if (freeGib < 2 * seconds) {
            throw new IOException(
                    path + " has " + freeGib + " GiB free, but each side's topic may grow by a GiB a second for "
                            + seconds + " s; free some space, or name another disk with --directory");
        }
    }

    /** What stands in memory has no disk to wait for, which is half of what is compared. */
    private static void refuseMemory(Path path) throws IOException {
        String type = Files.getFileStore(path).type();
        if (IN_MEMORY.contains(type)) {
            throw new IOException(
                    path + " is on " + type + ", which is no disk; name a directory on one with --directory");
        }
    }
}
