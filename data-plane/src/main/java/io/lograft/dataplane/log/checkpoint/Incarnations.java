package io.lograft.dataplane.log.checkpoint;

import io.lograft.base.Disk;
import io.lograft.dataplane.log.disk.CorruptFileException;
import io.lograft.dataplane.log.disk.FileFormat;
import io.lograft.dataplane.log.disk.WholeFile;
import io.lograft.proto.internal.v1.DirectoryHistory;
import io.lograft.proto.internal.v1.DirectoryUse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The latest incarnations of the broker that used a data directory, by which the controller tells the directory from a
 * replacement or an older copy. Those with a mark have registered, and are counted apart
 * so that failing starts cannot displace them. Immutable.
 */
@NullMarked
public final class Incarnations {
    public static final String FILE = "incarnations";
    public static final Incarnations NONE = new Incarnations(List.of());

    private static final int KEPT = 100;
    private static final int ID_BYTES = 16;
    private static final int ENTRY_BYTES = ID_BYTES + Integer.BYTES + Long.BYTES;
    private static final int FRAME_BYTES = FileFormat.PREAMBLE_BYTES + 2 * Integer.BYTES;

    /** The newest first. */
    private final List<Entry> entries;

    private record Entry(String id, int directories, long mark) {
        boolean registered() {
            return mark > 0;
        }
    }

    private Incarnations(List<Entry> entries) {
        this.entries = entries;
    }

    /** Reads the file of a directory, if any. Throws {@link CorruptFileException} if it is damaged. */
    public static Incarnations read(Disk disk, Path directory) throws IOException {
        Path path = directory.resolve(FILE);
        if (!disk.exists(path)) {
            return NONE;
        }
        ByteBuffer source = WholeFile.read(disk, path, FRAME_BYTES + 2 * KEPT * ENTRY_BYTES);
        FileFormat.check(source, FileFormat.INCARNATIONS_MAGIC, path);
        FileFormat.need(source, Integer.BYTES, path);
        List<Entry> entries = new ArrayList<>();
        for (int left = source.getInt(); left > 0; left--) {
            FileFormat.need(source, ENTRY_BYTES, path);
            byte[] id = new byte[ID_BYTES];
            source.get(id);
            entries.add(new Entry(text(id), source.getInt(), source.getLong()));
        }
        return new Incarnations(entries);
    }

    public void write(Disk disk, Path directory) throws IOException {
        ByteBuffer target = ByteBuffer.allocate(FRAME_BYTES + entries.size() * ENTRY_BYTES);
        FileFormat.putPreamble(target, FileFormat.INCARNATIONS_MAGIC);
        target.putInt(entries.size());
        for (Entry entry : entries) {
            target.put(Base64.getUrlDecoder().decode(entry.id()))
                    .putInt(entry.directories())
                    .putLong(entry.mark());
        }
        FileFormat.putCrc(target);
        WholeFile.replace(disk, directory.resolve(FILE), target.flip());
        disk.syncDirectory(directory);
    }

    /** With a new incarnation of 16 bytes, in which this many data directories are online. */
    public Incarnations with(byte[] id, int directories) {
        return withNewest(new Entry(text(id), directories, 0));
    }

    /** With a mark, 1 or more, for the newest incarnation. */
    public Incarnations marked(long mark) {
        Entry newest = entries.get(0);
        // A write that is repeated on a full disk can follow a later one.
        return withNewest(new Entry(newest.id(), newest.directories(), Math.max(mark, newest.mark())));
    }

    /** The highest mark of any incarnation; 0 if none has registered. */
    public long highestMark() {
        return entries.stream().mapToLong(Entry::mark).max().orElse(0);
    }

    /** As a registration reports them. */
    public DirectoryHistory history() {
        DirectoryHistory.Builder history = DirectoryHistory.newBuilder();
        entries.forEach(entry -> history.putIncarnations(
                entry.id(),
                DirectoryUse.newBuilder()
                        .setDirectories(entry.directories())
                        .setMark(entry.mark())
                        .build()));
        return history.build();
    }

    private Incarnations withNewest(Entry newest) {
        List<Entry> kept = new ArrayList<>(List.of(newest));
        int alike = 1;
        for (Entry entry : entries) {
            if (!entry.id().equals(newest.id()) && (entry.registered() != newest.registered() || alike++ < KEPT)) {
                kept.add(entry);
            }
        }
        return new Incarnations(kept);
    }

    private static String text(byte[] id) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(id);
    }
}
