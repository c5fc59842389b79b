package io.lograft.torture.cluster;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Less processor time or memory than a process wants, until closed. Linux with control groups of version 1; root. */
public final class ControlGroup implements Closeable {
    static final Path ROOT = Path.of("/sys/fs/cgroup");
    static final String MEMBERS = "cgroup.procs";
    static final long PERIOD_US = 100_000;

    private final Path group;
    private final Path before;
    private final long pid;

    private ControlGroup(String controller, long pid) throws IOException {
        this.pid = pid;
        this.group = ROOT.resolve(controller).resolve("lograft-torture-" + pid);
        this.before = ROOT.resolve(controller + pathOf(controller, pid));
        Files.createDirectory(group);
    }

    /** Why there can be no such limits on this machine; null if there can. */
    public static String obstacle() {
        for (String controller : List.of("cpu", "memory")) {
            if (!Files.isWritable(ROOT.resolve(controller).resolve(MEMBERS))) {
                return "no control group of version 1 can be made below " + ROOT.resolve(controller);
            }
        }
        return null;
    }

    /** So much of one processor. */
    public static ControlGroup ofProcessor(long pid, int percent) throws IOException {
        return made("cpu", pid, group -> {
            group.set("cpu.cfs_period_us", PERIOD_US);
            group.set("cpu.cfs_quota_us", PERIOD_US * percent / 100);
            group.set(MEMBERS, pid);
        });
    }

    /** So much more than it has for itself now; what it has of files is taken away again and again. */
    public static ControlGroup ofMemory(long pid, long spareBytes) throws IOException {
        return made("memory", pid, group -> {
            try {
                // What the process has already counts too.
                group.set("memory.move_charge_at_immigrate", 3);
            } catch (IOException notAnyMore) {
                // Newer kernels (6.18 does) refuse: only what the process takes from now on counts.
                group.set("memory.move_charge_at_immigrate", 0);
            }
            group.set(MEMBERS, pid);
            group.set("memory.limit_in_bytes", group.ownBytes() + spareBytes);
        });
    }

    private interface Limits {
        void set(ControlGroup group) throws IOException;
    }

    private static ControlGroup made(String controller, long pid, Limits limits) throws IOException {
        ControlGroup made = new ControlGroup(controller, pid);
        try {
            limits.set(made);
            return made;
        } catch (IOException refused) {
            made.close();
            throw refused;
        }
    }

    private long ownBytes() throws IOException {
        return Files.readAllLines(group.resolve("memory.stat")).stream()
                .filter(line -> line.startsWith("rss "))
                .mapToLong(line -> Long.parseLong(line.substring("rss ".length())))
                .findFirst()
                .orElseThrow(() -> new IOException("memory.stat says nothing of rss"));
    }

    private void set(String file, long value) throws IOException {
        Files.writeString(group.resolve(file), Long.toString(value));
    }

    private static String pathOf(String controller, long pid) throws IOException {
        return Files.readAllLines(Path.of("/proc", Long.toString(pid), "cgroup")).stream()
                .map(line -> line.split(":", 3))
                .filter(fields -> List.of(fields[1].split(",")).contains(controller))
                .map(fields -> fields[2])
                .findFirst()
                .orElse("/");
    }

    /** Lifts the limit. */
    @Override
    public void close() throws IOException {
        if (Files.exists(Path.of("/proc", Long.toString(pid)))) {
            Files.writeString(before.resolve(MEMBERS), Long.toString(pid));
        }
        Files.delete(group);
    }
}
