package io.lograft.torture.scenario.disk;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.Damage;
import io.lograft.torture.cluster.NodeFiles;
import io.lograft.torture.cluster.StoredFile;
import io.lograft.torture.load.OffsetWriter;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.FailStop;
import io.lograft.torture.scenario.harness.MetadataRules;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.Operator;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * A bit flips, a page is zeroed or the end is gone in one class of files after the other, on one node (row M27) or on two of three at
 * different places (row M28). A node repairs itself or refuses to start; what it lost, the others still have.
 */
public final class DamagedFiles implements RepeatedFault {
    private static final long READY_GIVE_UP_MS = 60_000;
    private static final int BITS = 3;
    private static final long OFFSETS_MS = 1_000;

    /** A node begins to read its old segments again 30 s after its start. */
    private static final long SCRUBBED_MS = 40_000;

    private static final long SEED = 20_261_217;

    private final int victims;

    /** @param victims nodes whose files are damaged at once */
    public DamagedFiles(int victims) {
        this.victims = victims;
    }

    private enum Kind {
        /** One file of each class that may lie there for long before anybody reads it. */
        LOGS(StoredFile.SEGMENT, StoredFile.INDEX, StoredFile.PRODUCERS, StoredFile.GROUP_LOG),
        CHECKPOINT(StoredFile.CHECKPOINT),
        RAFT_LOG(StoredFile.RAFT_LOG),
        METADATA_SNAPSHOT(StoredFile.METADATA_SNAPSHOT),
        /** Old segments of the node that leads the most, which is then asked for everything it has. */
        SEGMENTS_WHILE_READ;

        private final List<StoredFile> files;

        Kind(StoredFile... files) {
            this.files = List.of(files);
        }
    }

    @Override
    public String name() {
        return victims == 1 ? "damaged-files" : "damaged-majority";
    }

    @Override
    public Optional<String> row() {
        return Optional.of(victims == 1 ? "M27" : "M28");
    }

    @Override
    public String summary() {
        return "a bit, a page or the end of a segment, index, producers' state, group log, checkpoint, Raft log"
                + " or metadata snapshot is damaged on "
                + (victims == 1 ? "one node, segments also while they are read" : "two of three nodes")
                + ": repaired or refused, nothing lost, no wrong byte read";
    }

    @Override
    public Map<String, String> options() {
        return Map.of("scrub.rate.bytes", "64MiB");
    }

    @Override
    public Map<String, String> topicConfigs() {
        return Map.of("segment.ms", "2000");
    }

    /** Each kind five times. */
    @Override
    public int rounds() {
        return 5 * kinds();
    }

    /** Two nodes are never damaged while they are read: what one of them finds, it gets from the other. */
    private int kinds() {
        return victims == 1 ? Kind.values().length : Kind.values().length - 1;
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        Kind kind = Kind.values()[round % kinds()];
        String label = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        List<NodeProcess> nodes = new ArrayList<>(bench.cluster().nodes());
        Collections.rotate(nodes, round);
        List<NodeProcess> hit = nodes.subList(0, victims);
        if (kind == Kind.METADATA_SNAPSHOT) {
            makeSnapshots(bench, hit);
        }
        long began = bench.nowNs();
        if (kind == Kind.SEGMENTS_WHILE_READ) {
            String flipped = damageWhileRead(bench, round);
            return new Round(label, flipped, bench.gapMsSince(began), bench.awaitFullIsr());
        }
        try (OffsetWriter offsets = new OffsetWriter(bench.cluster().admin(), Bench.TOPIC, bench.clock())) {
            bench.await().pass(OFFSETS_MS);
            // The newest entry of the Raft log says something that must not be forgotten.
            new Operator(bench, report)
                    .command("topic", "config", "set", Bench.TOPIC, "retention.ms=" + (900_000_000 + bench.nowMs()));
            ClusterState before = bench.describe();
            Map<Path, Path> copies = damage(bench, kind, hit, round);
            if (!hit.stream()
                    .allMatch(
                            node -> copies.keySet().stream().anyMatch(file -> file.startsWith(node.dataDirectory())))) {
                report.violated(
                        "round " + (round + 1) + " shows nothing: not every node had a " + label + " to damage");
            }
            long started = bench.nowNs();
            String told = start(bench, hit, copies);
            bench.awaitFullIsr();
            long repairedMs = TimeUnit.NANOSECONDS.toMillis(bench.nowNs() - started);
            long gapMs = bench.gapMsSince(began);
            MetadataRules.checkLater("after damage to " + label, before, bench.describe(), report);
            offsets.violations().forEach(report::violated);
            if (kind == Kind.LOGS) {
                // What is damaged on one node must be found before another one is damaged: three of three are too many.
                bench.await().pass(SCRUBBED_MS);
                bench.awaitFullIsr();
            }
            return new Round(label, told, gapMs, repairedMs);
        }
    }

    /** A voter that ends in good order leaves one; else there is none in its first ten minutes. */
    private static void makeSnapshots(Bench bench, List<NodeProcess> nodes) throws Exception {
        for (NodeProcess node : nodes) {
            node.terminate();
            node.start();
            bench.awaitBack(node);
        }
    }

    /** What nobody has read meanwhile is found in the end; then the replicas are compared byte by byte. */
    @Override
    public void afterRounds(Bench bench) throws Exception {
        for (NodeProcess node : bench.cluster().nodes()) {
            node.kill();
            node.start();
            bench.awaitBack(node);
        }
        bench.await().pass(SCRUBBED_MS);
        bench.awaitFullIsr();
    }

    /** Copies of what was damaged, by its place. */
    private static Map<Path, Path> damage(Bench bench, Kind kind, List<NodeProcess> nodes, int round) throws Exception {
        for (NodeProcess node : nodes) {
            node.kill();
        }
        Random random = new Random(SEED + round);
        Map<Path, Path> copies = new TreeMap<>();
        for (NodeProcess node : nodes) {
            for (StoredFile file : kind.files) {
                Optional<Path> found = file.find(node, Bench.TOPIC);
                if (found.isPresent()) {
                    Path copy = bench.directory().resolve("copy-" + node.id() + "-" + file);
                    Files.copy(found.get(), copy, StandardCopyOption.REPLACE_EXISTING);
                    copies.put(found.get(), copy);
                    Damage damage = Damage.values()[(round / 2 + file.ordinal()) % Damage.values().length];
                    damage.apply(found.get(), random);
                    bench.progress("node " + node.id() + ", " + file + ": " + damage + ", " + found.get());
                }
            }
        }
        return copies;
    }

    /** One that refuses gets its files back as they were. */
    private static String start(Bench bench, List<NodeProcess> nodes, Map<Path, Path> copies) throws Exception {
        for (NodeProcess node : nodes) {
            node.start();
        }
        List<String> told = new ArrayList<>();
        for (NodeProcess node : nodes) {
            bench.await()
                    .until(
                            "node " + node.id() + " is ready or has refused",
                            READY_GIVE_UP_MS,
                            () -> node.isAlive() ? node.obstacle() : null);
            if (node.isAlive()) {
                told.add("node " + node.id() + " started");
                continue;
            }
            told.add("node " + node.id() + " refused: " + FailStop.lastLine(node));
            for (Map.Entry<Path, Path> copy : copies.entrySet()) {
                if (copy.getKey().startsWith(node.dataDirectory())) {
                    Files.copy(copy.getValue(), copy.getKey(), StandardCopyOption.REPLACE_EXISTING);
                }
            }
            node.start();
        }
        return String.join(", ", told);
    }

    private static String damageWhileRead(Bench bench, int round) throws Exception {
        ClusterState state = bench.describe();
        NodeProcess node = Victim.LEADER.choose(bench, state);
        List<String> flipped =
                new NodeFiles(node.dataDirectory(), Bench.TOPIC).flipBits(BITS, new Random(SEED + round), true);
        for (int partition = 0; partition < bench.settings().load().partitions(); partition++) {
            bench.readMeanwhile(partition);
        }
        return NodeDeath.detail(state, node) + ", bits flipped at " + flipped;
    }
}
