package io.lograft.sql.engine;

import io.lograft.sql.connector.CheckpointDirectory;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;

/**
 * One query's checkpoints, in {@code QUERY/JOB/chk-N}. The directory is created before the query is stored, so its absence means that
 * checkpoints were lost. Numbers continue from job to job, and no job's checkpoint refers to another's files.
 */
final class Checkpoints {
    static final String DIRECTORY = "execution.checkpointing.dir";

    private static final String PREFIX = "chk-";

    /** With a cluster's ID, the name of an empty file. Servers of earlier releases delete it when they resume. */
    private static final String CLUSTER_PREFIX = "cluster-";

    private final Path directory;

    private record Checkpoint(Path path, long number, long completedMs) {}

    Checkpoints(String root, String query) {
        directory = new Path(root, query);
    }

    void create() throws IOException {
        delete();
        if (!files().mkdirs(directory)) {
            throw new IOException("cannot create " + directory);
        }
    }

    boolean exist() throws IOException {
        return files().exists(directory);
    }

    void delete() throws IOException {
        files().delete(directory, true);
    }

    /** Marks unmarked checkpoints as this cluster's. If they are another's, returns why the query must not run. */
    Optional<String> claim(String clusterId) throws IOException {
        List<Path> markers = list(directory).stream()
                .map(FileStatus::getPath)
                .filter(path -> path.getName().startsWith(CLUSTER_PREFIX))
                .toList();
        if (markers.isEmpty()) {
            files().create(new Path(directory, CLUSTER_PREFIX + clusterId), FileSystem.WriteMode.OVERWRITE)
                    .close();
        }
        return markers.stream()
                .filter(marker -> !marker.getName().equals(CLUSTER_PREFIX + clusterId))
                .findFirst()
                .map(marker -> "its checkpoints are from cluster "
                        + marker.getName().substring(CLUSTER_PREFIX.length())
                        + ", not " + clusterId + ", and may include records and results that a restore has lost;"
                        + " drop the query and create it again, or, if its topics are complete, delete " + marker
                        + " to resume");
    }

    /** The options of a job that resumes from the latest checkpoint. No job of the query may be running. */
    Map<String, String> resume() throws IOException {
        if (!exist()) {
            throw new IOException(
                    "the checkpoint directory " + directory
                            + " is missing, and starting over would duplicate results; restore it, or drop the query and create it again");
        }
        Map<String, String> options = new HashMap<>(Map.of(
                DIRECTORY,
                directory.toString(),
                "execution.checkpointing.externalized-checkpoint-retention",
                "RETAIN_ON_CANCELLATION",
                "execution.state-recovery.claim-mode",
                "NO_CLAIM"));
        Optional<Path> latest = latestPath();
        latest.ifPresent(path -> options.put("execution.state-recovery.path", path.toString()));
        for (FileStatus job : jobs()) {
            if (latest.filter(path ->
                            path.getParent().getName().equals(job.getPath().getName()))
                    .isEmpty()) {
                files().delete(job.getPath(), true);
            }
        }
        return options;
    }

    CheckpointDirectory transactions() {
        return new CheckpointDirectory(directory.toString());
    }

    Optional<Path> latestPath() throws IOException {
        return latest().map(Checkpoint::path);
    }

    /** 0 if there is none. */
    long latestCompletedMs() throws IOException {
        return latest().map(Checkpoint::completedMs).orElse(0L);
    }

    /** Flink writes {@code _metadata} atomically, and commits a checkpoint's transactions only afterwards. */
    private Optional<Checkpoint> latest() throws IOException {
        List<Checkpoint> complete = new ArrayList<>();
        for (FileStatus job : jobs()) {
            for (FileStatus checkpoint : list(job.getPath())) {
                String name = checkpoint.getPath().getName();
                try {
                    if (name.matches(PREFIX + "[0-9]+")) {
                        complete.add(new Checkpoint(
                                checkpoint.getPath(),
                                Long.parseLong(name.substring(PREFIX.length())),
                                files().getFileStatus(new Path(checkpoint.getPath(), "_metadata"))
                                        .getModificationTime()));
                    }
                } catch (FileNotFoundException incomplete) {
                    // In progress, abandoned, or just replaced.
                }
            }
        }
        return complete.stream().max(Comparator.comparingLong(Checkpoint::number));
    }

    private List<FileStatus> jobs() throws IOException {
        return list(directory).stream().filter(FileStatus::isDir).toList();
    }

    private List<FileStatus> list(Path parent) throws IOException {
        FileStatus[] children = files().listStatus(parent);
        if (children == null) {
            throw new IOException("cannot list " + parent);
        }
        return List.of(children);
    }

    private FileSystem files() throws IOException {
        return directory.getFileSystem();
    }
}
