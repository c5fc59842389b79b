package io.lograft.cli.local;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * The operating system's process of a node. It is remembered in a file by process id and what the system says of its
 * start, so that a process that merely got the same id later is never taken for the node.
 */
public final class NodeProcess {
    /** Where the start stands in Linux' {@code /proc/PID/stat}, counted from the state that follows the name. */
    private static final int START_FIELD = 19;

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Each exec keeps the process id. */
    private static final String DETACH = "trap '' HUP INT QUIT; "
            + "if command -v setsid >/dev/null; then"
            + " exec setsid \"$0\" \"$@\"; fi; exec \"$0\" \"$@\"";

    /** There nodes are started through {@code cmd.exe}, whose child the node's JVM is, and end without being asked. */
    private static final boolean WINDOWS = File.separatorChar == '\\';

    private static final Set<String> JVM_VARIABLES = Set.of("LOGRAFT_HEAP_OPTS", "LOGRAFT_JVM_OPTS");

    private final ProcessHandle handle;

    private NodeProcess(ProcessHandle handle) {
        this.handle = handle;
    }

    /** The running process of this node, if there is one. */
    public static Optional<NodeProcess> of(LocalNode node) {
        return of(node.processFile());
    }

    /** The running process that this file remembers, if it still runs. */
    static Optional<NodeProcess> of(Path file) {
        try {
            List<String> lines = Files.readAllLines(file);
            return ProcessHandle.of(Long.parseLong(lines.get(0)))
                    .filter(NodeProcess::isAlive)
                    .filter(found -> startOf(found).equals(lines.get(1)))
                    .map(NodeProcess::new);
        } catch (IOException | RuntimeException absentOrTorn) {
            return Optional.empty();
        }
    }

    /**
     * What tells this process from others that had its id before or get it after. Linux counts from the machine's start:
     * a time of day computed from that moves with every step of the clock, and running nodes would look stopped.
     */
    private static String startOf(ProcessHandle process) {
        return systemFields(process)
                .map(fields -> fields[START_FIELD])
                .orElseGet(() -> process.info()
                        .startInstant()
                        .map(start -> Long.toString(start.getEpochSecond()))
                        .orElse("unknown"));
    }

    /** The fields of {@code /proc/PID/stat} from the state on; empty where the system has no such file. */
    private static Optional<String[]> systemFields(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            return Optional.of(stat.substring(stat.lastIndexOf(')') + 2).split(" "));
        } catch (IOException noSuchFileHere) {
            return Optional.empty();
        }
    }

    /**
     * Starts the node's process, detached: it holds none of the caller's descriptors, ignores the terminal's signals,
     * is in a session of its own where the system has {@code setsid}, and outlives the caller. What the caller's
     * environment sets for nodes does not reach it: its file says everything.
     *
     * @param launcher the distribution's {@code bin/lograft}
     */
    public static NodeProcess start(Path launcher, LocalNode node, boolean isSecure) throws IOException {
        Files.createDirectories(node.directory());
        // Not in the node's file, which an earlier release must still be able to read.
        Map<String, String> services = new HashMap<>();
        for (Service service : Service.values()) {
            node.serviceAddress(service)
                    .ifPresent(address -> services.put(
                            "LOGRAFT_CONSOLE_" + service.name() + "_URL",
                            (isSecure ? "https://" : "http://") + address));
        }
        return start(
                List.of(
                        launcher.toString(),
                        "server",
                        "--config",
                        node.configFile().toString()),
                node.directory(),
                node.logFile(),
                node.processFile(),
                // Relative to the node's directory, because the launcher splits these options at blanks.
                isSecure ? "-Dlograft.audit.file=" + node.auditFile().getFileName() : "",
                services);
    }

    /** Starts the launcher, which is the first argument, detached in the same way. */
    static NodeProcess start(List<String> arguments, Path directory, Path log, Path processFile) throws IOException {
        return start(arguments, directory, log, processFile, "", Map.of());
    }

    private static NodeProcess start(
            List<String> arguments,
            Path directory,
            Path log,
            Path processFile,
            String jvmOption,
            Map<String, String> variables)
            throws IOException {
        // Without "call", cmd.exe strips the first and the last quote of a line that has several quoted arguments.
        List<String> command =
                new ArrayList<>(WINDOWS ? List.of("cmd.exe", "/c", "call") : List.of("/bin/sh", "-c", DETACH));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(ProcessBuilder.Redirect.from(new File(WINDOWS ? "NUL" : "/dev/null")))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("LOGRAFT_") && !JVM_VARIABLES.contains(name));
        builder.environment().put("lograft_size", "small");
        builder.environment().putAll(variables);
        if (!jvmOption.isEmpty()) {
            builder.environment().merge("LOGRAFT_JVM_OPTS", jvmOption, (given, own) -> own + " " + given);
        }
        Process process = builder.start();
        remember(process.toHandle(), processFile);
        return new NodeProcess(process.toHandle());
    }

    /** Writes down what {@link #of(Path)} needs to find the process again. */
    static void remember(ProcessHandle process, Path file) throws IOException {
        Files.writeString(file, process.pid() + "\n" + startOf(process) + "\n");
    }

    public long pid() {
        return handle.pid();
    }

    public boolean isAlive() {
        return isAlive(handle);
    }

    /**
     * Whether it runs. A process that ended, but whose end nobody has asked for yet (a container whose first process
     * does not care for orphans), counts as ended.
     */
    private static boolean isAlive(ProcessHandle handle) {
        return handle.isAlive()
                && systemFields(handle).map(fields -> !fields[0].equals("Z")).orElseGet(handle::isAlive);
    }

    /** Asks the node to stop in good order (SIGTERM). */
    public void terminate() {
        if (WINDOWS) {
            handle.descendants().forEach(ProcessHandle::destroy);
        }
        handle.destroy();
    }

    /** Ends the node at once (SIGKILL). */
    public void kill() {
        if (WINDOWS) {
            handle.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        handle.destroyForcibly();
    }

    /** Waits for the process to end; false if it still runs after this time. */
    public boolean awaitEnd(Duration limit) {
        Clock clock = new SystemClock();
        long deadline = clock.monotonicMs() + limit.toMillis();
        while (isAlive()) {
            if (clock.monotonicMs() >= deadline) {
                return false;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }
}
