package io.lograft.bench.compare;

import io.lograft.base.Clock;
import io.lograft.testkit.Commands;
import java.io.File;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A topic of a trial, and its files. Both systems begin the name of a partition's directory with the topic's name and a dash. */
@NullMarked
record Topic(Contestant contestant, String name, Clock clock) {
    private static final long DELETION_LIMIT_MS = 180_000;
    private static final long POLL_MS = 250;
    private static final long EVICTED_BYTES_MIN = 1 << 20;

    /** Deletes the topic and waits until its files are gone: a disk that discards blocks would stall the next slice. */
    void delete() throws IOException, InterruptedException {
        contestant.deleteTopic(name);
        long deadlineMs = clock.monotonicMs() + DELETION_LIMIT_MS;
        while (partitions(contestant.directory().toFile()).findAny().isPresent()) {
            if (clock.monotonicMs() > deadlineMs) {
                throw new IOException("the files of topic " + name + " are still in " + contestant.directory() + " "
                        + DELETION_LIMIT_MS + " ms after its deletion; further slices could fill the disk");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        Commands.sync();
    }

    /** Drops the clean pages of the topic's segments, and no others, from the page cache. */
    void evict() throws IOException, InterruptedException {
        List<File> segments = partitions(contestant.directory().toFile())
                .flatMap(Topic::children)
                .filter(file -> file.getName().endsWith(".log") && file.length() >= EVICTED_BYTES_MIN)
                .toList();
        if (segments.isEmpty()) {
            throw new IOException("no segments of topic " + name + " were found in " + contestant.directory());
        }
        for (File segment : segments) {
            Commands.run(List.of("dd", "if=" + segment, "iflag=nocache", "count=0", "status=none"));
        }
    }

    private Stream<File> partitions(File directory) {
        return children(directory)
                .filter(File::isDirectory)
                .flatMap(child -> child.getName().startsWith(name + "-") ? Stream.of(child) : partitions(child));
    }

    /** Empty for a directory that was just deleted. */
    private static Stream<File> children(File directory) {
        return Stream.ofNullable(directory.listFiles()).flatMap(Arrays::stream);
    }
}
