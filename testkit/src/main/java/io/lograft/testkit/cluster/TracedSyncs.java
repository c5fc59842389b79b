package io.lograft.testkit.cluster;

import io.lograft.testkit.Await;
import io.lograft.testkit.NotInTimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Has {@code strace} fail or delay the syncs of a running node. Linux. */
@NullMarked
public final class TracedSyncs {
    /** All that a JVM and Raft's log call to force a file. */
    private static final String CALLS = "fsync,fdatasync,sync_file_range,msync";

    private static final long ATTACH_LIMIT_MS = 10_000;

    private TracedSyncs() {}

    /**
     * Returns the tracing process once it is attached. The effect lasts until that process or the node exits.
     *
     * @param effect in the syntax of its option {@code inject}, such as {@code error=EIO}
     * @param files whose syncs are affected; all if there are none
     * @param trace where the calls are recorded
     */
    public static Process attach(NodeProcess node, String effect, List<Path> files, Path trace, Await await)
            throws IOException, NotInTimeException {
        List<String> command = new ArrayList<>(List.of("strace", "-f", "-y", "-ttt", "-o", trace.toString()));
        command.addAll(List.of("-e", "trace=" + CALLS, "-e", "inject=" + CALLS + ":" + effect));
        for (Path file : files) {
            command.addAll(List.of("-P", file.toString()));
        }
        command.addAll(List.of("-p", Long.toString(node.pid())));
        Path messages = trace.resolveSibling(trace.getFileName() + ".err");
        Process strace = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(messages.toFile())
                .start();
        await.until("strace holds the process", ATTACH_LIMIT_MS, () -> {
            String said = Files.readString(messages);
            return said.contains("attached") || !node.isAlive() ? null : said;
        });
        return strace;
    }
}
