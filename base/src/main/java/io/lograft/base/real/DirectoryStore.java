package io.lograft.base.real;

import io.lograft.base.Disk;
import io.lograft.base.ObjectStore;
import io.lograft.base.text.Values;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** An object store in a directory, which several machines may mount. The file system must support locks and atomic renames. Thread-safe. */
@NullMarked
public final class DirectoryStore implements ObjectStore {
    private static final Pattern KEY = Pattern.compile("(?:[\\w-][\\w.-]*+/?+)*+");
    private static final String LOCK_SUFFIX = ".lock";
    private static final int WRITE_BYTES = 256 << 10;

    /** File locks belong to the process, and closing any channel to a file releases them. */
    private static final List<Object> MONITORS =
            Stream.generate(Object::new).limit(64).toList();

    private final Path root;
    private final Disk disk = new RealDisk();

    /** An unmounted directory would look like an empty store. */
    private volatile @Nullable Object rootIdentity;

    public DirectoryStore(Path root) {
        this.root = root;
    }

    private Path path(String key) throws IOException {
        if (!KEY.matcher(key).matches()) {
            throw new IOException(Values.shown(key) + " is not the key of an object");
        }
        if (!Files.isDirectory(root)) {
            throw new IOException("the directory does not exist; create or mount it");
        }
        Object identity = Files.readAttributes(root, BasicFileAttributes.class).fileKey();
        if (rootIdentity == null) {
            rootIdentity = identity;
        } else if (!Objects.equals(rootIdentity, identity)) {
            throw new IOException(
                    "the directory has been unmounted or replaced; mount it again, and restart the broker");
        }
        return root.resolve(key);
    }

    @Override
    public Optional<Versioned> get(String key, int bytesMax) throws IOException {
        try (FileChannel file = FileChannel.open(path(key))) {
            if (file.size() > bytesMax) {
                throw new IOException("the object has " + file.size() + " bytes, and " + bytesMax + " are allowed");
            }
            ByteBuffer content = read(file, 0, (int) file.size());
            return Optional.of(new Versioned(content, versionOf(content)));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        } catch (AccessDeniedException denied) {
            throw denied(denied);
        }
    }

    @Override
    public Optional<ByteBuffer> get(String key, long position, int length) throws IOException {
        try (FileChannel file = FileChannel.open(path(key))) {
            return Optional.of(read(file, position, length));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    /** In pieces, because the JDK keeps a direct buffer of the largest one for each thread. */
    private static ByteBuffer read(FileChannel file, long position, int length) throws IOException {
        ByteBuffer content = ByteBuffer.allocate(length);
        while (content.position() < length) {
            content.limit(Math.min(length, content.position() + WRITE_BYTES));
            if (file.read(content, position + content.position()) < 0) {
                throw new TooShort();
            }
        }
        return content.flip();
    }

    private static String versionOf(ByteBuffer content) {
        byte[] bytes = new byte[content.remaining()];
        content.duplicate().get(bytes);
        return UUID.nameUUIDFromBytes(bytes).toString();
    }

    @Override
    public void put(String key, List<ByteBuffer> parts) throws IOException {
        Path target = path(key);
        Path temporary = target.resolveSibling(target.getFileName() + "." + UUID.randomUUID());
        try {
            disk.createDirectories(parentOf(target));
            if (root.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                // Objects hold records and password verifiers.
                Files.createFile(
                        temporary, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")));
            }
            try (FileOutputStream file = new FileOutputStream(temporary.toFile())) {
                OutputStream out = new BufferedOutputStream(file, WRITE_BYTES);
                for (ByteBuffer part : parts) {
                    out.write(part.array(), part.arrayOffset() + part.position(), part.remaining());
                }
                out.flush();
                file.getFD().sync();
            }
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
            disk.syncDirectory(parentOf(target));
        } catch (AccessDeniedException denied) {
            throw denied(denied);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    @Override
    public Optional<String> replace(String key, ByteBuffer content, @Nullable String version) throws IOException {
        Path target = path(key);
        synchronized (MONITORS.get(Math.floorMod(key.hashCode(), MONITORS.size()))) {
            try {
                disk.createDirectories(parentOf(target));
            } catch (AccessDeniedException denied) {
                throw denied(denied);
            }
            try (FileChannel lock =
                    FileChannel.open(path(key + LOCK_SUFFIX), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                if (lock.tryLock() == null) {
                    throw new IOException("another process is writing the object");
                }
                if (!Objects.equals(
                        version,
                        get(key, Integer.MAX_VALUE).map(Versioned::version).orElse(null))) {
                    return Optional.empty();
                }
                put(key, List.of(content));
                return Optional.of(versionOf(content));
            }
        }
    }

    @Override
    public List<String> list(String folder, String after, int countMax) throws IOException {
        TreeSet<String> first = new TreeSet<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(path(folder))) {
            for (Path entry : entries) {
                String name = entry.getFileName().toString();
                boolean wanted = (name + "/").compareTo(after) > 0
                        && (first.size() < countMax || name.compareTo(first.last()) < 0);
                String shown = wanted && Files.isDirectory(entry) ? name + "/" : name;
                if (wanted
                        && shown.compareTo(after) > 0
                        && !name.endsWith(LOCK_SUFFIX)
                        && first.add(shown)
                        && first.size() > countMax) {
                    first.pollLast();
                }
            }
        } catch (NoSuchFileException absent) {
            return List.of();
        } catch (DirectoryIteratorException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
        return List.copyOf(first);
    }

    /** Also deletes the folders that it leaves empty. */
    @Override
    public void delete(String key) throws IOException {
        Path target = path(key);
        Files.deleteIfExists(target);
        Files.deleteIfExists(path(key + LOCK_SUFFIX));
        Path folder = parentOf(target);
        while (!folder.equals(root)
                && !parentOf(folder).equals(root)
                && folder.toFile().delete()) {
            folder = parentOf(folder);
        }
    }

    private static Path parentOf(Path path) {
        return Objects.requireNonNull(path.getParent());
    }

    private static IOException denied(AccessDeniedException denied) {
        return new IOException("the broker's user has no permission for " + denied.getFile(), denied);
    }

    @Override
    public String toString() {
        return root.toUri().toString();
    }
}
