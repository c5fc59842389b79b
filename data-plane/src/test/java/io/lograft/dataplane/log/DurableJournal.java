package io.lograft.dataplane.log;

import io.lograft.base.DiskFile;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimDisk;
import io.lograft.dataplane.log.checkpoint.JournalStart;
import io.lograft.dataplane.log.checkpoint.StoreState;
import io.lograft.dataplane.log.journal.JournalContents;
import io.lograft.dataplane.log.journal.JournalFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Finds batches in what a power cut would leave of the journal on a simulated disk. */
final class DurableJournal {
    private static final int SECTOR = 512;
    private static final int SALT_AT = 12;

    private final SimDisk disk;
    private final Path directory;

    DurableJournal(SimDisk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Where a replay would begin; null if there would be none. */
    JournalStart start() {
        ByteBuffer state = disk.durableFiles(directory).get(StoreState.FILE);
        try {
            return state == null ? null : StoreState.decode(state, directory).journal();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The runs of batches that a replay would restore from this many of the newest groups, by partition. */
    Map<TopicIdPartition, List<ByteBuffer>> batches(Predicate<TopicIdPartition> wanted, int groups) {
        Map<String, ByteBuffer> files = disk.durableFiles(directory);
        Map<TopicIdPartition, List<ByteBuffer>> found = new LinkedHashMap<>();
        try {
            JournalStart start = start();
            if (start == null) {
                return found;
            }
            long newest = 0;
            for (String name : JournalFormat.FILES) {
                ByteBuffer file = files.get(name);
                for (int at = 0; at + SECTOR <= file.limit(); at += SECTOR) {
                    if (file.getLong(at + SALT_AT) == start.salt()) {
                        newest = Math.max(newest, file.getLong(at + SALT_AT + Long.BYTES));
                    }
                }
            }
            start = new JournalStart(start.salt(), Math.max(start.firstGroup(), newest - groups + 1));
            List<DiskFile> journal = JournalFormat.FILES.stream()
                    .<DiskFile>map(name -> new Image(files.get(name)))
                    .toList();
            JournalContents contents = new JournalContents(journal, start);
            for (int part = 0; part < contents.parts(); part++) {
                for (var partition : contents.part(part).entrySet()) {
                    if (wanted.test(partition.getKey())) {
                        List<ByteBuffer> runs = found.computeIfAbsent(partition.getKey(), first -> new ArrayList<>());
                        for (var extent : partition.getValue().values().stream()
                                .flatMap(List::stream)
                                .toList()) {
                            runs.add(extent.read());
                        }
                    }
                }
            }
            return found;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A read-only file. Not a record, because files are keys of maps, and a buffer's hash reads all its bytes. */
    private static final class Image implements DiskFile {
        private final ByteBuffer bytes;

        Image(ByteBuffer bytes) {
            this.bytes = bytes;
        }

        @Override
        public long size() {
            return bytes.remaining();
        }

        @Override
        public int read(ByteBuffer target, long position) {
            int length = (int) Math.min(target.remaining(), size() - position);
            target.put(bytes.slice((int) position, length));
            return length;
        }

        @Override
        public void append(ByteBuffer[] buffers, int count) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void write(ByteBuffer source, long position) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void truncate(long size) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void force() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
