package io.lograft.torture.cluster;

import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The wall clock of a node that is started with {@link #command}: as far off as a file beside its data says, from one moment to the
 * next. Its monotonic clock is right. Linux, libfaketime. A handle without state.
 */
public final class FakeClock {
    private static final List<Path> PLACES =
            List.of(Path.of("/usr/lib"), Path.of("/usr/lib64"), Path.of("/usr/local/lib"));
    private static final String LIBRARY = "libfaketimeMT.so.1";

    /** Relative: a node runs in its own directory. */
    private static final String FILE = "clock";

    private final Path file;

    public FakeClock(NodeProcess node) {
        this.file = node.dataDirectory().resolveSibling(FILE);
    }

    /** As {@code command}, with a clock that can be wrong. */
    public static NodeCommand command(NodeCommand command) throws IOException {
        Path library = library()
                .orElseThrow(() -> new UnsupportedMachineException(
                        "the scenario cannot be performed here: " + LIBRARY + " is not there (package faketime)"));
        List<String> words = new ArrayList<>(List.of(
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME_TIMESTAMP_FILE=" + FILE,
                "FAKETIME_NO_CACHE=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                // Its own remedy for a defect of old C libraries ends every timed wait of a JVM at once.
                "FAKETIME_FORCE_MONOTONIC_FIX=0"));
        words.addAll(command.words());
        return new NodeCommand(words);
    }

    private static Optional<Path> library() throws IOException {
        for (Path place : PLACES) {
            if (Files.isDirectory(place)) {
                try (Stream<Path> found = Files.find(place, 3, (path, attributes) -> path.endsWith(LIBRARY))) {
                    Optional<Path> first = found.findFirst();
                    if (first.isPresent()) {
                        return first;
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** From now on the clock is this far ahead, or behind if negative. */
    public void skew(long seconds) throws IOException {
        Path next = file.resolveSibling(FILE + ".next");
        Files.writeString(next, (seconds < 0 ? "" : "+") + seconds + "\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
