package io.lograft.torture.cluster;

import io.lograft.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The classes of files that a node keeps, each to be damaged on its own. */
public enum StoredFile {
    /** Records of a topic: the largest segment. */
    SEGMENT("data/%s-.*/\\d{20}\\.log", StoredFile::size),
    INDEX("data/%s-.*/\\d{20}\\.index", StoredFile::size),
    /** What idempotent producers sent last: the newest. */
    PRODUCERS("data/%s-.*/\\d{20}\\.producers", StoredFile::age),
    /** Offsets that groups committed. */
    GROUP_LOG("data/__consumer_offsets-.*/\\d{20}\\.log", StoredFile::size),
    /** Epochs, recovery points and high watermarks of all partitions. */
    CHECKPOINT("data/checkpoint", StoredFile::size),
    /** Of the metadata quorum, as the next one. */
    RAFT_LOG("metadata/raft/.*/log_.*", StoredFile::age),
    METADATA_SNAPSHOT("metadata/raft/.*/snapshot\\.\\d+_\\d+", StoredFile::age);

    private static final int DEPTH_MAX = 6;

    private final String pattern;
    private final ToLongFunction<Path> rank;

    StoredFile(String pattern, ToLongFunction<Path> rank) {
        this.pattern = pattern;
        this.rank = rank;
    }

    private static long size(Path file) {
        return file.toFile().length();
    }

    private static long age(Path file) {
        return file.toFile().lastModified();
    }

    /** The one to damage; empty if there is none, or nothing in it. */
    public Optional<Path> find(NodeProcess node, String topic) throws IOException {
        Pattern wanted = Pattern.compile(String.format(pattern, topic));
        Path data = node.dataDirectory();
        try (Stream<Path> walk = Files.walk(data, DEPTH_MAX)) {
            return walk.filter(path ->
                            wanted.matcher(data.relativize(path).toString()).matches())
                    .filter(path -> size(path) > 0)
                    .max(Comparator.comparingLong(rank));
        }
    }
}
