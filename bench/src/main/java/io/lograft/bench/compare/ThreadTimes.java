package io.lograft.bench.compare;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The CPU time that each thread of some processes has used so far, according to Linux. */
@NullMarked
record ThreadTimes(Map<Long, Used> byThreadId) {
    /** The unit of the times in {@code /proc}. */
    static final double TICKS_PER_SECOND = 100;

    /** The positions of utime and stime among the fields that follow the name. */
    private static final int USER = 11;

    private static final int SYSTEM = 12;

    record Used(String name, double seconds) {
        /** Parses a {@code stat} file. The name may contain spaces and parentheses. */
        static Used parse(String stat) {
            int nameEnd = stat.lastIndexOf(')');
            String[] fields = stat.substring(nameEnd + 2).split(" ", -1);
            return new Used(
                    stat.substring(stat.indexOf('(') + 1, nameEnd),
                    (Long.parseLong(fields[USER]) + Long.parseLong(fields[SYSTEM])) / TICKS_PER_SECOND);
        }
    }

    /** The threads of all processes whose names differ only in numbers: the busiest one's time, and their sum. */
    record Pool(double busiest, double all) {}

    static ThreadTimes of(List<ProcessHandle> processes) throws IOException {
        Map<Long, Used> times = new HashMap<>();
        for (ProcessHandle process : processes) {
            try (DirectoryStream<Path> threads =
                    Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/task"))) {
                for (Path thread : threads) {
                    read(thread)
                            .ifPresent(used ->
                                    times.put(Long.valueOf(thread.toFile().getName()), used));
                }
            }
        }
        return new ThreadTimes(times);
    }

    private static Optional<Used> read(Path thread) {
        try {
            return Optional.of(Used.parse(Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1)));
        } catch (IOException exited) {
            return Optional.empty();
        }
    }

    /** The seconds per GiB since an earlier sample. Threads that have exited in between are missing. */
    Map<String, Pool> since(ThreadTimes earlier, double gib) {
        Map<String, Pool> pools = new HashMap<>();
        byThreadId.forEach((id, now) -> {
            Used before = earlier.byThreadId.get(id);
            double cost = (now.seconds() - (before == null ? 0 : before.seconds())) / gib;
            pools.merge(
                    now.name().replaceAll("\\b[0-9]+\\b", "N"),
                    new Pool(cost, cost),
                    (one, other) -> new Pool(Math.max(one.busiest(), other.busiest()), one.all() + other.all()));
        });
        return pools;
    }
}
