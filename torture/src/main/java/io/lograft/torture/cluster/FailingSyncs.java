package io.lograft.torture.cluster;

import io.lograft.testkit.Await;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.testkit.cluster.TracedSyncs;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Syncs of some files fail (EIO) for a running process, without anything having reached the disk: {@code strace} answers in the
 * place of the kernel, until the process ends. Linux. Used by one thread.
 */
public final class FailingSyncs {
    private static final long END_LIMIT_MS = 10_000;

    /** {@code 4711 1734462210.123456 fdatasync(55</data/0.log>) = -1 EIO (Input/output error) (INJECTED)}. */
    private static final Pattern CALL = Pattern.compile("\\d+ +(\\d+\\.\\d+) [a-z_]+\\(\\d+<([^>]+)>.*");

    private static final Pattern END = Pattern.compile("\\d+ +(\\d+\\.\\d+) \\+\\+\\+ (exited with|killed by) .*");

    private final Path trace;
    private final Process strace;

    /**
     * What the process did.
     *
     * @param failures by file, how often a sync of it was tried; more than once is once too often
     * @param endedAfterMs from the first failure to the end of the process
     */
    public record Outcome(Map<String, Integer> failures, long endedAfterMs) {}

    private FailingSyncs(Path trace, Process strace) {
        this.trace = trace;
        this.strace = strace;
    }

    /** Why there can be no such failures on this machine; null if there can. */
    public static String obstacle() {
        try {
            // Yama's ptrace_scope=1 lets strace trace its own child, but not attach to a sibling such as a node.
            Process sibling = new ProcessBuilder("cat").start();
            try {
                Process trial = new ProcessBuilder("strace", "-e", "trace=none", "-p", Long.toString(sibling.pid()))
                        .redirectErrorStream(true)
                        .start();
                try (BufferedReader messages = trial.inputReader()) {
                    boolean attached = messages.lines().anyMatch(line -> line.contains("attached"));
                    sibling.destroy();
                    trial.waitFor();
                    return attached ? null : "strace may not attach to other processes here (kernel.yama.ptrace_scope)";
                }
            } finally {
                sibling.destroy();
            }
        } catch (IOException absent) {
            return "strace is not installed (" + absent.getMessage() + ")";
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
    }

    /**
     * From now on the process cannot sync these files.
     *
     * @param trace where the attempts are written down
     */
    public static FailingSyncs of(NodeProcess node, List<Path> files, Path trace, Await await)
            throws IOException, NotInTimeException {
        return new FailingSyncs(trace, TracedSyncs.attach(node, "error=EIO", files, trace, await));
    }

    /** After the end of the process. */
    public Outcome outcome(Await await) throws IOException, NotInTimeException {
        await.until("strace ends", END_LIMIT_MS, () -> strace.isAlive() ? "it runs" : null);
        Map<String, Integer> failures = new HashMap<>();
        double first = -1;
        double end = -1;
        for (String line : Files.readAllLines(trace)) {
            Matcher call = CALL.matcher(line);
            if (call.matches()) {
                first = first < 0 ? Double.parseDouble(call.group(1)) : first;
                failures.merge(call.group(2), 1, Integer::sum);
            }
            Matcher ended = END.matcher(line);
            end = ended.matches() ? Double.parseDouble(ended.group(1)) : end;
        }
        return new Outcome(failures, Math.round(1_000 * (end - first)));
    }

    /** Lets go of the process. */
    public void release() {
        strace.destroy();
    }
}
