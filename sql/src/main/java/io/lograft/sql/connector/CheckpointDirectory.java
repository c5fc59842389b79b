package io.lograft.sql.connector;

import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.flink.connector.kafka.sink.KafkaCommittable;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;
import org.apache.flink.util.OperatingSystem;
import org.apache.flink.util.function.SupplierWithException;

/**
 * What a query's sink keeps beside Flink's checkpoints: an empty file for each transaction that a checkpoint may count as written, until
 * it is committed. The brokers cannot tell later whether it was, because its ID is reused or expires. Not thread-safe.
 */
public final class CheckpointDirectory implements Serializable {
    private static final long serialVersionUID = 1L;

    private static final String PREFIX = "uncommitted-";

    private final Path directory;
    /** The sizes of the files when they were synced. Flink only appends to a file. */
    private final HashMap<String, Long> synced = new HashMap<>();

    public CheckpointDirectory(String directory) {
        this.directory = new Path(directory);
    }

    Path fileOf(KafkaCommittable transaction) {
        return new Path(directory, PREFIX + transaction.getProducerId() + "-" + transaction.getEpoch());
    }

    /** Call it before the checkpoint that includes the transaction can complete. */
    void notePrepared(KafkaCommittable transaction) throws IOException {
        files().create(fileOf(transaction), FileSystem.WriteMode.OVERWRITE).close();
    }

    public boolean isUncommitted(KafkaCommittable transaction) throws IOException {
        return files().exists(fileOf(transaction));
    }

    public void noteCommitted(KafkaCommittable transaction) throws IOException {
        files().delete(fileOf(transaction), false);
        if (!files().isDistributedFS()) {
            force(local());
        }
    }

    /**
     * Deletes the files of the transactions whose checkpoint never completed. No job of the query may be running.
     *
     * @param included gives the transactions of the latest checkpoint; it is asked only if there is a file
     */
    public void forgetAllBut(SupplierWithException<List<KafkaCommittable>, IOException> included) throws IOException {
        FileStatus[] children = files().listStatus(directory);
        if (children == null) {
            throw new IOException("cannot list " + directory);
        }
        Set<String> abandoned = Stream.of(children)
                .map(child -> child.getPath().getName())
                .filter(name -> name.startsWith(PREFIX))
                .collect(Collectors.toCollection(HashSet::new));
        if (abandoned.isEmpty()) {
            return;
        }
        included.get()
                .forEach(transaction -> abandoned.remove(fileOf(transaction).getName()));
        for (String name : abandoned) {
            files().delete(new Path(directory, name), false);
        }
    }

    /** Makes the checkpoints survive a power failure. Flink does not sync their files on a local disk. */
    void sync() throws IOException {
        if (!files().isDistributedFS()) {
            Map<String, Long> present = new HashMap<>();
            sync(local(), present);
            synced.clear();
            synced.putAll(present);
        }
    }

    private void sync(java.nio.file.Path path, Map<String, Long> present) throws IOException {
        try {
            if (Files.isDirectory(path)) {
                try (DirectoryStream<java.nio.file.Path> children = Files.newDirectoryStream(path)) {
                    for (java.nio.file.Path child : children) {
                        sync(child, present);
                    }
                }
                force(path);
                return;
            }
            Long size = Files.size(path);
            if (!size.equals(synced.get(path.toString()))) {
                force(path);
            }
            present.put(path.toString(), size);
        } catch (NoSuchFileException ofAnEarlierCheckpoint) {
            present.remove(path.toString());
        }
    }

    private static void force(java.nio.file.Path path) throws IOException {
        // Windows cannot open a directory.
        if (Files.isDirectory(path) && OperatingSystem.isWindows()) {
            return;
        }
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    private java.nio.file.Path local() {
        return new File(directory.getPath()).toPath();
    }

    private FileSystem files() throws IOException {
        return directory.getFileSystem();
    }
}
