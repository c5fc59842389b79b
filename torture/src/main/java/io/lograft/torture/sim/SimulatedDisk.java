package io.lograft.torture.sim;

import io.lograft.base.DiskFile;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimLoop;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.UnsyncedFate;
import io.lograft.dataplane.WitnessedLogs;
import io.lograft.dataplane.log.CleanerOptions;
import io.lograft.dataplane.log.DiskThreads;
import io.lograft.dataplane.log.DurableBatches;
import io.lograft.dataplane.log.LogStore;
import io.lograft.dataplane.log.read.TailCache;
import io.lograft.dataplane.log.segment.DirectWrites;
import io.lograft.dataplane.log.store.DiskLogs;
import io.lograft.dataplane.log.store.DiskLogsOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/** A node's one data directory, with the real logs on it, a witness of what they must hold, and its faults. */
final class SimulatedDisk {
    private static final Path DIRECTORY = Path.of("/data");
    private static final long TAIL_BYTES = 64 << 10;
    private static final int RESERVE_FILE_BYTES = 4 << 10;
    private static final int[] SLOW_SYNCS_PER_MILLE = {0, 50, 300};
    private static final long SLOW_SYNC_MS_MAX = 60;
    private static final int HELD_UP_SYNCS_PER_MILLE = 500;
    private static final long HELD_UP_SYNC_MS_MAX = 2_000;
    private static final long ROOM_BYTES = 1L << 40;

    private final SimNode node;
    private final Profile profile;
    private final Map<TopicIdPartition, Long> durableEnds = new LinkedHashMap<>();
    private final Set<DurableBatches.Held> lostBatches = new HashSet<>();
    private final Map<TopicIdPartition, Long> lostEnds = new HashMap<>();
    private final Map<TopicIdPartition, Long> recoveredEnds = new HashMap<>();
    private final Set<String> incarnations = new HashSet<>();
    private final Set<String> beforeLoss = new HashSet<>();
    private final DurableBatches batches;
    private final int slowSyncsPerMille;
    private UUID directoryId;
    private Map<Path, ByteBuffer> restoring = Map.of();
    private int replacements;
    private int boots;
    private DiskLogs real;
    private WitnessedLogs logs;
    private int duplicates;
    private int lossy;

    SimulatedDisk(SimNode node, Profile profile) {
        this.profile = profile;
        this.node = node;
        this.batches = new DurableBatches(node.disk(), DIRECTORY);
        SimRng rng = node.rng("directory");
        this.slowSyncsPerMille = SLOW_SYNCS_PER_MILLE[rng.nextInt(SLOW_SYNCS_PER_MILLE.length)];
        renew(rng);
    }

    /** Opens the logs of a new life, on a loop of it. */
    void open(byte[] incarnation, Consumer<LogStore> opened) {
        mend();
        SimLoop io = node.newLoop("io");
        DiskThreads threads = new DiskThreads(
                io,
                node.newPool("flushers", 3),
                node.newPool("readers", 2),
                node.newPool("repair", 1),
                node.newLoop("background"),
                new JournalLoop(node.newLoop("journal"), io, batches));
        DiskLogsOptions options = new DiskLogsOptions(
                DIRECTORY,
                directoryId,
                "boot " + boots,
                0,
                RESERVE_FILE_BYTES,
                CleanerOptions.DEFAULT,
                profile.producerBudget(),
                profile.upkeepIntervalMs(),
                directWrites());
        node.newLoop("boot").execute(() -> {
            try {
                node.disk().createDirectories(DIRECTORY);
                restore();
                real = DiskLogs.open(
                        options,
                        node.disk(),
                        threads,
                        new TailCache(TAIL_BYTES),
                        node.rng("logs"),
                        (directory, reason) -> node.fatal("the only data directory failed: " + reason, null));
                real.begin(incarnation, 1);
                logs = new WitnessedLogs(real, node.disk(), DIRECTORY, durableEnds::remove);
                lossy += real.found().stream().anyMatch(id -> real.health(id) != LogStore.Health.GOOD) ? 1 : 0;
                recoveredEnds.clear();
                real.found()
                        .forEach(id ->
                                recoveredEnds.put(id, real.recoveredEnd(id).endOffset()));
                opened.accept(logs);
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        });
    }

    /** Every seventh seed defers followers' appends, within limits that suit the small batches. */
    private DirectWrites directWrites() {
        return node.seed() % 7 == 0 ? new DirectWrites(200, 4 << 10) : DirectWrites.off();
    }

    /** The logs of the latest life, without their witness. */
    DiskLogs real() {
        return real;
    }

    byte[] directoryIdBytes() {
        return ByteBuffer.allocate(16)
                .putLong(directoryId.getMostSignificantBits())
                .putLong(directoryId.getLeastSignificantBits())
                .array();
    }

    /** What was written and not synced has this fate; the machine starts anew. */
    void losePower(UnsyncedFate fate) {
        boots++;
        keepEnds();
        if (profile == Profile.ASYNC_FLUSH) {
            closed();
            beforeLoss.addAll(incarnations);
            durableEnds.forEach(this::noteLost);
            durableEnds.clear();
        }
        node.disk().unsyncedFate(fate);
    }

    /** The process that has the disk now registers its broker with this incarnation. */
    void registeredBy(String incarnation) {
        incarnations.add(incarnation);
    }

    /** The node is down: it gets an empty disk. */
    void replace(SimRng rng) {
        beforeLoss.addAll(incarnations);
        lostBatches.addAll(batches.all(""));
        node.disk().wipe();
        durableEnds.forEach(this::noteLost);
        durableEnds.clear();
        renew(rng);
    }

    /** The durable contents of the data directory, with its identity. */
    record Copy(UUID directoryId, Map<Path, ByteBuffer> files) {}

    Copy copy() {
        Map<Path, ByteBuffer> files = new LinkedHashMap<>();
        node.disk().files().keySet().stream()
                .map(Path::getParent)
                .distinct()
                .forEach(directory -> node.disk()
                        .durableFiles(directory)
                        .forEach((name, content) -> files.put(
                                directory.resolve(name),
                                ByteBuffer.allocate(content.remaining())
                                        .put(content)
                                        .flip())));
        return new Copy(directoryId, files);
    }

    /** The node is down: its next life finds this instead of its data directory. */
    void replaceBy(Copy copy, SimRng rng) {
        replace(rng);
        directoryId = copy.directoryId();
        restoring = copy.files();
    }

    private void restore() throws IOException {
        for (Map.Entry<Path, ByteBuffer> file : restoring.entrySet()) {
            Path directory = file.getKey().getParent();
            node.disk().createDirectories(directory);
            try (DiskFile open = node.disk().open(file.getKey(), true)) {
                open.write(file.getValue().duplicate(), 0);
                open.force();
            }
            node.disk().syncDirectory(directory);
        }
        restoring = Map.of();
    }

    /** The node is down: the files of one replica are gone. False if it has none. */
    boolean loseReplica(SimRng rng) {
        List<TopicIdPartition> all = List.copyOf(durableEnds.keySet());
        if (all.isEmpty()) {
            return false;
        }
        beforeLoss.addAll(incarnations);
        TopicIdPartition lost = all.get(rng.nextInt(all.size()));
        String suffix = "-" + lost.partition() + "." + lost.topicId();
        lostBatches.addAll(batches.all(suffix));
        noteLost(lost, durableEnds.remove(lost));
        node.disk().files().keySet().stream()
                .map(Path::getParent)
                .filter(directory -> directory.toString().endsWith(suffix))
                .findFirst()
                .ifPresent(node.disk()::lose);
        return true;
    }

    private void noteLost(TopicIdPartition id, long endOffset) {
        lostEnds.merge(id, endOffset, Math::max);
    }

    private void renew(SimRng rng) {
        // A fault that is injected twice draws the same numbers, and an empty disk must not pass for the last one.
        directoryId = new UUID(rng.nextLong(), rng.nextLong() + replacements++);
    }

    void fill() {
        node.disk().faults().capacity(0);
    }

    /** All faults are over. */
    void mend() {
        node.disk().faults().heal();
        syncAsBefore();
        makeRoom();
    }

    /** Half of the syncs take long from now on. */
    void holdUpSyncs() {
        hesitate(HELD_UP_SYNCS_PER_MILLE, HELD_UP_SYNC_MS_MAX);
    }

    void syncAsBefore() {
        hesitate(slowSyncsPerMille, SLOW_SYNC_MS_MAX);
    }

    private void hesitate(int perMille, long maxMs) {
        node.disk()
                .faults()
                .hesitate(
                        file -> file.toString().endsWith(".log")
                                || file.toString().contains("journal"),
                        perMille,
                        maxMs);
    }

    void makeRoom() {
        node.disk().faults().capacity(ROOM_BYTES);
    }

    /** Writes and syncs fail from now on; the node notices with the next one. */
    void breakDown() {
        node.disk().faults().failWrites(path -> true);
        node.disk().faults().failForces(path -> true);
    }

    /** The process is gone. */
    void closed() {
        if (logs != null) {
            keepEnds();
            duplicates += logs.duplicates();
            logs = null;
        }
    }

    /** End of what would survive a power cut now. */
    long durableEnd(TopicIdPartition id) {
        if (logs != null && logs.isOpen(id)) {
            return logs.durableEnd(id);
        }
        return durableEnds.getOrDefault(id, 0L);
    }

    /** Where the log ended at the latest start; 0 if there was none. */
    long recoveredEnd(TopicIdPartition id) {
        return recoveredEnds.getOrDefault(id, 0L);
    }

    /** For people: what a power cut now would leave of the partition. */
    String describe(String topic, TopicIdPartition id) {
        return batches.describe(topic, id);
    }

    /** Whether a power cut now would leave the batch; where batches are removed or synced late, whether the log got that far. */
    boolean holds(String topic, TopicIdPartition id, CommittedBatch batch) {
        if (!profile.keepsBatchesOf(topic) && durableEnd(id) >= batch.nextOffset()) {
            return true;
        }
        return batches.hold(topic, id, batch.baseOffset(), batch.epoch(), batch.crc());
    }

    /**
     * Whether the batch was on the disk, and then lost with it; a leader may still hear of it.
     */
    boolean heldBefore(String topic, TopicIdPartition id, CommittedBatch batch) {
        if (!profile.keepsBatchesOf(topic) && lostEnds.getOrDefault(id, 0L) >= batch.nextOffset()) {
            return true;
        }
        return lostBatches.contains(DurableBatches.Held.of(topic, id, batch.baseOffset(), batch.epoch(), batch.crc()));
    }

    /**
     * Whether what this incarnation of the broker said of its replicas was said before the latest loss. The controller hears
     * of that from the next one; a registration that was under way may still arrive before.
     */
    boolean isBeforeLoss(String incarnation) {
        return beforeLoss.contains(incarnation);
    }

    boolean isOneGap(String topic, TopicIdPartition id, long first, long last) {
        return batches.isOneGap(topic, id, first, last);
    }

    /** Appends that were found to be there already, over all lives. */
    int duplicates() {
        return duplicates + (logs == null ? 0 : logs.duplicates());
    }

    /** Starts in which recovery found replicas that were cut or lossy. */
    int lossy() {
        return lossy;
    }

    private void keepEnds() {
        if (logs != null) {
            durableEnds.putAll(logs.durableEnds());
        }
    }
}
