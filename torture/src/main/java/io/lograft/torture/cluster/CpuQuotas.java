package io.lograft.torture.cluster;

import io.lograft.testkit.cluster.NodeCommand;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Gives each process a CPU quota from its first instruction, as a container runtime does. Needs what {@link ControlGroup} needs. */
@NullMarked
public final class CpuQuotas implements Closeable {
    private static final Path PARENT = ControlGroup.ROOT
            .resolve("cpu")
            .resolve("lograft-torture-quotas-" + ProcessHandle.current().pid());

    /** Creates the control group below which the processes get theirs. */
    public CpuQuotas() throws IOException {
        Files.createDirectory(PARENT);
    }

    /** The command, limited to so much of one core. It runs only while an instance is open. */
    public static NodeCommand limit(NodeCommand command, int percent) {
        String script =
                "mkdir \"$0/$$\" && echo %d > \"$0/$$/cpu.cfs_period_us\" && echo %d > \"$0/$$/cpu.cfs_quota_us\""
                        + " && echo $$ > \"$0/$$/%s\" && exec \"$@\"";
        long periodUs = ControlGroup.PERIOD_US;
        List<String> words = new ArrayList<>(List.of(
                "sh",
                "-c",
                script.formatted(periodUs, periodUs * percent / 100, ControlGroup.MEMBERS),
                PARENT.toString()));
        words.addAll(command.words());
        return new NodeCommand(words);
    }

    /** In how many periods of 100 ms the process has used up its quota. */
    public static long throttledPeriods(long pid) throws IOException {
        String name = "nr_throttled ";
        return Files.readAllLines(PARENT.resolve(pid + "/cpu.stat")).stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.substring(name.length())))
                .sum();
    }

    /** Removes the control groups; their processes must have ended. */
    @Override
    public void close() throws IOException {
        try (Stream<Path> entries = Files.list(PARENT)) {
            for (Path group : entries.filter(Files::isDirectory).toList()) {
                Files.delete(group);
            }
        }
        Files.delete(PARENT);
    }
}
