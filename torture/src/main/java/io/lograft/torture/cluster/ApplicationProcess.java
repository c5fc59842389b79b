package io.lograft.torture.cluster;

import io.lograft.testkit.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts an application of the harness in a process of its own. It ends in good order with its standard input.
 */
public final class ApplicationProcess {
    private ApplicationProcess() {}

    /**
     * Starts it.
     *
     * @param main its main class, from this process' class path
     * @param heapMiB all of its heap
     * @param log where it prints to: warnings only
     */
    public static ChildProcess start(Class<?> main, List<String> arguments, int heapMiB, Path log) throws IOException {
        return start(List.of(), main, arguments, heapMiB, log);
    }

    /** Starts it through a command that replaces itself with the JVM, such as {@code env} or {@code nsenter}. */
    public static ChildProcess start(List<String> wrapper, Class<?> main, List<String> arguments, int heapMiB, Path log)
            throws IOException {
        List<String> options = List.of(
                "-Xms" + heapMiB + "m",
                "-Xmx" + heapMiB + "m",
                "-XX:+UseSerialGC",
                // So that memory samples show only what is in use: a full collection leaves no dead objects, and
                // a thread's first buffer does not reserve a 2 MiB chunk in another arena.
                "-XX:MarkSweepDeadRatio=0",
                "-Dio.netty.allocator.numDirectArenas=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+PerfDisableSharedMem",
                "-Dlog4j.provider=org.apache.logging.log4j.simple.internal.SimpleProvider",
                "-Dorg.apache.logging.log4j.simplelog.level=WARN");
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(ChildProcess.java(options, main, arguments));
        return new ChildProcess(command, log);
    }
}
