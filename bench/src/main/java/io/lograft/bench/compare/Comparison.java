package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.bench.WorkingDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Compares two competitors in one cell. Each block gets a new cluster for each of them. Used once. */
@NullMarked
final class Comparison {
    private static final long FIO_MS = 3_000;
    private static final int LOG_LINES = 20;

    /**
     * What all comparisons of a run have in common.
     *
     * @param backlogRecords the size of the topic that a catch-up reads
     * @param fio whether the disk's limit is measured after each block
     */
    record Setup(
            Schedule schedule,
            long backlogRecords,
            @Nullable EqualTls tls,
            boolean fio) {}

    private final Cell cell;
    private final List<Competitor> competitors;
    private final Setup setup;
    private final Clock clock = new SystemClock();
    private final List<Side> sides;
    private final List<String> notes = new ArrayList<>();

    Comparison(Cell cell, Competitor subject, Competitor peer, Setup setup) {
        this.cell = cell;
        this.competitors = List.of(subject, peer);
        this.setup = setup;
        this.sides = List.of(
                new Side(subject.toString(), new ArrayList<>()),
                new Side(peer + (peer == subject ? "-2" : ""), new ArrayList<>()));
    }

    /** The name under which the result is saved. */
    String name() {
        return cell + (setup.tls() == null ? "" : "-tls") + "/" + competitors.get(0) + "/" + competitors.get(1);
    }

    Report run(Path work) throws IOException, InterruptedException {
        for (Competitor competitor : EnumSet.copyOf(competitors)) {
            note(competitor + " runs " + Clusters.software(competitor));
        }
        note("producer settings: " + cell.settings());
        DiskLimit disk = new DiskLimit(work);
        for (int block = 0; block < Schedule.BLOCKS; block++) {
            try (WorkingDirectory directory = WorkingDirectory.make(work.resolve("clusters"));
                    Clusters clusters = new Clusters(directory.path(), setup.tls())) {
                try {
                    runBlock(block, clusters);
                } catch (IOException | RuntimeException failure) {
                    printLogs(directory.path());
                    throw failure;
                }
            }
            if (setup.fio()) {
                disk.measure(FIO_MS);
            }
        }
        return new Report(cell, sides.get(0), sides.get(1), disk.summaries(), notes);
    }

    private void runBlock(int index, Clusters clusters) throws IOException, InterruptedException {
        long startMs = clock.monotonicMs();
        String label = "block " + (index + 1) + ": ";
        Contestant[] contestants = new Contestant[sides.size()];
        for (int side : Schedule.order(List.of(0, 1), index, 0)) {
            progress(label + "starting " + sides.get(side).name());
            contestants[side] =
                    clusters.start(competitors.get(side), sides.get(side).name());
        }
        try (Trial subject = trial(contestants[0], contestants[1]);
                Trial peer = trial(contestants[1], contestants[0])) {
            Schedule schedule = setup.schedule().of(cell);
            Block block = new Block(index, cell, schedule, List.of(subject, peer), clock, text -> note(label + text));
            progress(label + "warming up");
            block.warmUp();
            progress(label + "measuring");
            block.measure(startMs);
            sides.get(0).blocks().add(subject.slices());
            sides.get(1).blocks().add(peer.slices());
        }
    }

    private Trial trial(Contestant contestant, Contestant other) throws IOException {
        return new Trial(
                cell,
                new Workloads(contestant, cell, clock, setup.backlogRecords()),
                new Meter(contestant, other.nodes(), clock));
    }

    /** The ends of the nodes' logs, which are deleted with the directory. */
    private static void printLogs(Path directory) throws IOException {
        try (Stream<Path> logs = Files.find(directory, 3, (path, attributes) -> path.endsWith("node.log"))) {
            for (Path log : logs.toList()) {
                List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
                System.err.println(log + ":");
                lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size())
                        .forEach(System.err::println);
            }
        }
    }

    private void note(String text) {
        notes.add(text);
        progress(text);
    }

    private void progress(String text) {
        System.err.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + name() + ": " + text);
    }
}
