package io.lograft.dataplane.log;

import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimDisk;
import io.lograft.dataplane.log.disk.PartitionDirectory;
import io.lograft.dataplane.log.segment.LogFiles;
import io.lograft.dataplane.log.segment.SegmentHeader;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds batches in what a power cut would leave of the logs on a simulated disk, whatever the logs say of themselves. */
public final class DurableBatches {
    private static final int RECENT_GROUPS = 6;

    private final SimDisk disk;
    private final Path dataDirectory;
    private final Map<TopicIdPartition, Place> latest = new HashMap<>();
    private final DurableJournal journal;
    private final RecordBatch view = new RecordBatch();

    /** Where a batch was found; the next one is probably right behind it. */
    private record Place(String file, int position, long baseOffset) {}

    private record Sought(long baseOffset, int epoch, int crc) {}

    public DurableBatches(SimDisk disk, Path dataDirectory) {
        this.disk = disk;
        this.dataDirectory = dataDirectory;
        this.journal = new DurableJournal(disk, dataDirectory);
    }

    /** A batch in a partition's directory. */
    public record Held(String directory, long baseOffset, int epoch, int crc) {
        /** Where a batch of the partition would be. */
        public static Held of(String topic, TopicIdPartition id, long baseOffset, int epoch, int crc) {
            return new Held(PartitionDirectory.name(topic, id), baseOffset, epoch, crc);
        }
    }

    /** Everything that would be there after a power cut, in partitions' directories with this ending. */
    public List<Held> all(String suffix) {
        List<Held> found = new ArrayList<>();
        disk.files().keySet().stream()
                .filter(file -> file.toString().endsWith(LogFiles.LOG_SUFFIX))
                .map(Path::getParent)
                .filter(directory -> directory.toString().endsWith(suffix))
                .distinct()
                .forEach(directory -> disk.durableFiles(directory).forEach((name, file) -> {
                    if (name.endsWith(LogFiles.LOG_SUFFIX)) {
                        addAll(directory.getFileName().toString(), file, SegmentHeader.BYTES, found);
                    }
                }));
        var journaled = journal.batches(id -> true, Integer.MAX_VALUE);
        disk.files().keySet().stream()
                .map(file -> String.valueOf(file.getParent().getFileName()))
                .filter(name -> name.endsWith(suffix))
                .distinct()
                .forEach(name -> journaled
                        .getOrDefault(PartitionDirectory.parse(name), List.of())
                        .forEach(run -> addAll(name, run, 0, found)));
        return found;
    }

    /** For people: the files of a partition that would be there after a power cut, and up to where their batches go. */
    public String describe(String topic, TopicIdPartition id) {
        Path directory = dataDirectory.resolve(PartitionDirectory.name(topic, id));
        StringBuilder text = new StringBuilder();
        disk.durableFiles(directory).forEach((name, file) -> {
            text.append(name).append(' ').append(file.remaining()).append(" bytes");
            if (name.endsWith(LogFiles.LOG_SUFFIX)) {
                List<Held> all = new ArrayList<>();
                addAll("", file, SegmentHeader.BYTES, all);
                text.append(all.isEmpty() ? ", no batch" : ", last " + all.get(all.size() - 1));
            }
            text.append("; ");
        });
        return text.toString();
    }

    private void addAll(String directory, ByteBuffer file, int from, List<Held> to) {
        for (int at = from; RecordBatch.isComplete(file, at); at += RecordBatch.sizeAt(file, at)) {
            view.wrap(file, at);
            to.add(new Held(directory, view.baseOffset(), view.leaderEpoch(), view.crc()));
        }
    }

    /** Whether this very batch would be there after a power cut. */
    public boolean hold(String topic, TopicIdPartition id, long baseOffset, int epoch, int crc) {
        Sought batch = new Sought(baseOffset, epoch, crc);
        Map<String, ByteBuffer> files = disk.durableFiles(dataDirectory.resolve(PartitionDirectory.name(topic, id)));
        Place known = latest.get(id);
        if (known != null && files.containsKey(known.file())) {
            ByteBuffer file = files.get(known.file());
            boolean asBefore = RecordBatch.isComplete(file, known.position())
                    && view.wrap(file, known.position()).baseOffset() == known.baseOffset();
            if (asBefore && find(id, known.file(), file, known.position(), batch)) {
                return true;
            }
        }
        for (Map.Entry<String, ByteBuffer> file : files.entrySet()) {
            boolean segment = file.getKey().endsWith(LogFiles.LOG_SUFFIX);
            if (segment && find(id, file.getKey(), file.getValue(), SegmentHeader.BYTES, batch)) {
                return true;
            }
        }
        Held sought = new Held("", baseOffset, epoch, crc);
        return !files.isEmpty()
                && (isJournaled(id, sought, RECENT_GROUPS) || isJournaled(id, sought, Integer.MAX_VALUE));
    }

    /** Whether the journal would be replayed after a power cut. */
    public boolean hasJournal() {
        return journal.start() != null;
    }

    /** Whether one batch without records covers both offsets. */
    public boolean isOneGap(String topic, TopicIdPartition id, long first, long last) {
        return disk.durableFiles(dataDirectory.resolve(PartitionDirectory.name(topic, id))).entrySet().stream()
                .filter(file -> file.getKey().endsWith(LogFiles.LOG_SUFFIX))
                .anyMatch(file -> isOneGap(file.getValue(), first, last));
    }

    private boolean isOneGap(ByteBuffer file, long first, long last) {
        for (int at = SegmentHeader.BYTES; RecordBatch.isComplete(file, at); at = view.endPosition()) {
            if (view.wrap(file, at).nextOffset() > last) {
                return view.baseOffset() <= first && view.recordCount() == 0;
            }
        }
        return false;
    }

    private boolean isJournaled(TopicIdPartition id, Held sought, int groups) {
        List<Held> journaled = new ArrayList<>();
        journal.batches(id::equals, groups).getOrDefault(id, List.of()).forEach(run -> addAll("", run, 0, journaled));
        return journaled.contains(sought);
    }

    private boolean find(TopicIdPartition id, String name, ByteBuffer file, int from, Sought batch) {
        int at = from;
        while (RecordBatch.isComplete(file, at) && view.wrap(file, at).baseOffset() <= batch.baseOffset()) {
            if (view.baseOffset() == batch.baseOffset()) {
                latest.put(id, new Place(name, at, batch.baseOffset()));
                return view.crc() == batch.crc() && view.leaderEpoch() == batch.epoch();
            }
            at += RecordBatch.sizeAt(file, at);
        }
        return false;
    }
}
