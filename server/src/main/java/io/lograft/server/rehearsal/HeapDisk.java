package io.lograft.server.rehearsal;

import io.lograft.base.Disk;
import io.lograft.base.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Files that last as long as this object. For one thread. */
final class HeapDisk implements Disk {
    private static final long SIZE_BYTES = 1L << 40;

    private final Map<Path, HeapFile> files = new HashMap<>();
    private final Set<Path> directories = new HashSet<>();

    @Override
    public DiskFile open(Path file, boolean create) throws IOException {
        return create ? files.computeIfAbsent(file, absent -> new HeapFile()) : openForRead(file);
    }

    @Override
    public DiskFile openForRead(Path file) throws IOException {
        HeapFile found = files.get(file);
        if (found == null) {
            throw new NoSuchFileException(file.toString());
        }
        return found;
    }

    @Override
    public boolean exists(Path path) {
        return files.containsKey(path) || directories.contains(path);
    }

    @Override
    public void createDirectories(Path directory) {
        for (Path each = directory; each != null; each = each.getParent()) {
            directories.add(each);
        }
    }

    @Override
    public List<String> list(Path directory) {
        return Stream.concat(files.keySet().stream(), directories.stream())
                .filter(path -> directory.equals(path.getParent()))
                .map(path -> path.getFileName().toString())
                .sorted()
                .toList();
    }

    @Override
    public boolean isDirectory(Path path) {
        return directories.contains(path);
    }

    @Override
    public void rename(Path from, Path to) {
        for (Path file : List.copyOf(files.keySet())) {
            if (file.startsWith(from)) {
                files.put(moved(file, from, to), files.remove(file));
            }
        }
        for (Path directory : List.copyOf(directories)) {
            if (directory.startsWith(from)) {
                directories.remove(directory);
                directories.add(moved(directory, from, to));
            }
        }
    }

    private static Path moved(Path path, Path from, Path to) {
        return path.equals(from) ? to : to.resolve(from.relativize(path));
    }

    @Override
    public void delete(Path path) {
        files.remove(path);
        directories.remove(path);
    }

    @Override
    public void syncDirectory(Path directory) {
        // Nothing here outlives the process.
    }

    @Override
    public long usableBytes(Path path) {
        return SIZE_BYTES;
    }

    @Override
    public long totalBytes(Path path) {
        return SIZE_BYTES;
    }

    @Override
    public long lastModifiedMs(Path file) {
        return 0;
    }

    @Override
    public AutoCloseable tryLock(Path file) {
        return () -> {};
    }

    private static final class HeapFile implements DiskFile {
        private byte[] bytes = {};
        private int size;

        @Override
        public long size() {
            return size;
        }

        @Override
        public int read(ByteBuffer target, long position) {
            if (position >= size) {
                return -1;
            }
            int count = (int) Math.min(target.remaining(), size - position);
            target.put(bytes, (int) position, count);
            return count;
        }

        @Override
        public void append(ByteBuffer[] buffers, int count) {
            for (int i = 0; i < count; i++) {
                write(buffers[i], size);
            }
        }

        @Override
        public void write(ByteBuffer source, long position) {
            int count = source.remaining();
            int end = Math.toIntExact(position + count);
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
            }
            source.get(bytes, (int) position, count);
            size = Math.max(size, end);
        }

        @Override
        public void truncate(long newSize) {
            Arrays.fill(bytes, (int) newSize, Math.max(size, (int) newSize), (byte) 0);
            size = (int) newSize;
        }

        @Override
        public void force() {
            // Nothing here outlives the process.
        }

        @Override
        public void close() {
            // The next one who opens it finds what was written.
        }
    }
}
