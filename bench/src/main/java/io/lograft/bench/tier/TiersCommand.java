package io.lograft.bench.tier;

import io.lograft.bench.ReportCommand;
import io.lograft.bench.WorkingDirectory;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.testkit.kafka.KafkaJava;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench/tiers}: producing, catching up and adding replicas, each in alternating rounds with its baseline. */
@Command(description = "Compare topics with and without tiered storage.")
public final class TiersCommand extends ReportCommand {
    private enum Cell {
        PRODUCE,
        READ,
        REPLACE
    }

    @Option(names = "--cells", split = ",", description = "What to measure.")
    private List<Cell> cells = List.of(Cell.values());

    @Option(
            names = "--directory-store",
            description =
                    "Instead, measure producing with a directory as the store, which takes no CPU time of its own.")
    private boolean directoryStore;

    @Option(names = "--mib", description = "The size of a round.")
    private int mib = 1_024;

    @Option(names = "--rounds", description = "Measured rounds per side.")
    private int rounds = 3;

    @Option(names = "--warm-up", description = "Rounds per side before measuring.")
    private int warmUp = 4;

    @Option(
            names = "--store-dir",
            description =
                    "As --directory, for the store, on another disk or in memory: its writeback would stall the brokers' syncs.")
    private Path storeDirectory = Path.of("/dev/shm/lograft-bench-tiers");

    @Option(names = "--weed", description = "SeaweedFS's program.")
    private Path weed = Path.of("compat/target/programs/seaweedfs/bin/weed");

    @Option(
            names = "--heap",
            split = ",",
            arity = "1",
            paramLabel = "COUNT",
            description = "Instead, measure the live heap at these numbers of remote segments.")
    private List<Integer> segmentCounts = List.of();

    @Override
    protected int run(Path work) throws Exception {
        try (WorkingDirectory storeWork = WorkingDirectory.make(storeDirectory)) {
            if (!segmentCounts.isEmpty()) {
                measureHeap(work, Files.createDirectory(storeWork.path().resolve("objects")));
            } else if (directoryStore) {
                produceToDirectory(work, Files.createDirectory(storeWork.path().resolve("objects")));
            } else {
                compareRates(work, storeWork.path());
            }
        }
        results.save(!segmentCounts.isEmpty() ? "tiers-heap" : directoryStore ? "tiers-directory" : "tiers");
        return 0;
    }

    private static LograftCluster start(Path work, Map<String, String> options) throws Exception {
        LograftCluster cluster =
                LograftCluster.withHeap(KafkaJava.HEAP_LIMIT, work.resolve("lograft"), distribution(), null, options);
        BenchTopic.await("the brokers' check of the store", () -> cluster.figure("lograft_remote_problems") == 0);
        return cluster;
    }

    private void measureHeap(Path work, Path store) throws Exception {
        try (LograftCluster cluster = start(
                        work,
                        Map.of(
                                "remote.storage.url",
                                "file://" + store.toAbsolutePath(),
                                "remote.upload.interval.ms",
                                "1000"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            new HeapGrowth(cluster, admin, store).run(segmentCounts, results);
        }
    }

    private void produceToDirectory(Path work, Path store) throws Exception {
        try (LograftCluster cluster = start(work, Map.of("remote.storage.url", "file://" + store.toAbsolutePath()));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            produce(
                    new Rounds(
                            results,
                            warmUp,
                            rounds,
                            Map.of("brokers", cluster.processes(), "client", List.of(ProcessHandle.current()))),
                    cluster,
                    admin);
        }
    }

    private void compareRates(Path work, Path storeWork) throws Exception {
        try (LocalStore store = new LocalStore(weed, storeWork.resolve("weed"))) {
            BenchTopic.await("the store", store::createBucket);
            try (LograftCluster cluster = start(work, store.nodeOptions());
                    Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                String servers = cluster.bootstrapServers();
                Rounds turns = new Rounds(
                        results,
                        warmUp,
                        rounds,
                        Map.of(
                                "brokers",
                                cluster.processes(),
                                "store",
                                List.of(store.process()),
                                "client",
                                List.of(ProcessHandle.current())));
                if (cells.contains(Cell.PRODUCE)) {
                    produce(turns, cluster, admin);
                }
                BenchTopic local = new BenchTopic(admin, servers, "local-history");
                BenchTopic tiered = new BenchTopic(admin, servers, "tiered-history");
                if (cells.contains(Cell.READ) || cells.contains(Cell.REPLACE)) {
                    fill(local, tiered);
                }
                if (cells.contains(Cell.READ)) {
                    catchUp(turns, cluster, store, local, tiered);
                }
                if (cells.contains(Cell.REPLACE)) {
                    turns.alternate("replace", replacing("untiered", local), replacing("tiered", tiered));
                }
            }
        }
    }

    private void produce(Rounds turns, LograftCluster cluster, Admin admin) throws Exception {
        BenchTopic local = new BenchTopic(admin, cluster.bootstrapServers(), "local");
        BenchTopic tiered = new BenchTopic(admin, cluster.bootstrapServers(), "tiered");
        local.create(3, Map.of());
        tiered.create(3, Map.of("remote.storage.enable", "true"));
        double puts = requests(cluster, "put");
        turns.alternate(
                "produce",
                new Rounds.Side("untiered", () -> local.write(mib)),
                new Rounds.Side("tiered", () -> tiered.write(mib), () -> {
                    // The next round must not pay for this one's uploads. Records that fill no object wait for minutes.
                    BenchTopic.await(
                            "the uploads",
                            () -> tiered.offsets(OffsetSpec.latest()) - tiered.offsets(OffsetSpec.latestTiered())
                                    <= BenchTopic.PARTITIONS * (8 << 10));
                    return true;
                }));
        print("PUT requests per GiB: %.0f", (requests(cluster, "put") - puts) * 1_024 / mib / turns.count());
        admin.deleteTopics(List.of(local.name(), tiered.name())).all().get();
    }

    /** A tenth of the tiered topic stays on the disks. */
    private void fill(BenchTopic local, BenchTopic tiered) throws Exception {
        long localBytes = ((long) mib << 20) / BenchTopic.PARTITIONS / 10;
        String segmentBytes = Long.toString(Math.max(1 << 20, localBytes / 8));
        local.create(2, Map.of("segment.bytes", segmentBytes));
        tiered.create(
                2,
                Map.of(
                        "segment.bytes",
                        segmentBytes,
                        "remote.storage.enable",
                        "true",
                        "local.retention.bytes",
                        Long.toString(localBytes)));
        local.write(mib);
        tiered.write(mib);
        BenchTopic.await("the uploads", () -> tiered.offsets(OffsetSpec.latestTiered()) > 0.9 * mib * 1_024);
        BenchTopic.await(
                "the eviction of 88 %, which a segment that has outgrown its limit prevents",
                () -> tiered.offsets(OffsetSpec.earliestLocal()) > 0.88 * mib * 1_024);
        print("evicted: %.1f %%", 100.0 * tiered.offsets(OffsetSpec.earliestLocal()) / (mib * 1_024));
    }

    private static void catchUp(
            Rounds turns, LograftCluster cluster, LocalStore store, BenchTopic local, BenchTopic tiered)
            throws Exception {
        double gets = requests(cluster, "get");
        String folder = tiered.folder();
        turns.alternate(
                "read",
                new Rounds.Side("store", () -> store.download(folder, BenchTopic.PARTITIONS) / (double) (1 << 20)),
                new Rounds.Side("untiered", () -> local.readUpTo(OffsetSpec.latest())),
                new Rounds.Side("tiered", () -> tiered.readUpTo(OffsetSpec.earliestLocal())));
        double gib = tiered.offsets(OffsetSpec.earliestLocal()) / (double) (1 << 20);
        print("GET requests per GiB: %.0f", (requests(cluster, "get") - gets) / gib / turns.count());
    }

    /** Each partition gets a third replica, which starts empty, as those of a replaced broker do. */
    private Rounds.Side replacing(String name, BenchTopic topic) {
        return new Rounds.Side(
                name,
                () -> {
                    topic.setReplicas(3);
                    return (double) mib;
                },
                () -> {
                    topic.setReplicas(2);
                    return true;
                });
    }

    private static double requests(LograftCluster cluster, String operation) throws IOException {
        return cluster.figure("lograft_remote_requests_total{operation=\"" + operation + "\"}");
    }
}
