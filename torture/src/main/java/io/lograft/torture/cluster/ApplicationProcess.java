package io.lograft.torture.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * An application of the harness in a process of its own. It ends in good order with its standard input, so also with this
 * process. Used by one thread.
 */
public final class ApplicationProcess implements AutoCloseable {
    private final Path log;
    private final Process process;

    /**
     * Starts it.
     *
     * @param main its main class, from this process' class path
     * @param heapMiB all of its heap
     * @param log where it prints to: warnings only
     */
    public ApplicationProcess(Class<?> main, List<String> arguments, int heapMiB, Path log) throws IOException {
        this(List.of(), main, arguments, heapMiB, log);
    }

    /** Starts it through a command that replaces itself with the JVM, such as {@code env} or {@code nsenter}. */
    public ApplicationProcess(List<String> wrapper, Class<?> main, List<String> arguments, int heapMiB, Path log)
            throws IOException {
        this.log = log;
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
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
                "-Dorg.apache.logging.log4j.simplelog.level=WARN",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(0, wrapper);
        command.addAll(arguments);
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Writes a line to its standard input. */
    public void send(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    /** Asks it to end, and waits until it has. */
    public void end(long limitMs) throws IOException, InterruptedException {
        process.getOutputStream().close();
        if (!process.waitFor(limitMs, TimeUnit.MILLISECONDS)) {
            throw new IOException(
                    "the application did not end within " + limitMs + " ms; its last words:\n" + lastWords());
        }
    }

    /** Ends it at once (SIGKILL), and waits until it is gone. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Lets it stand still (SIGSTOP). */
    public void stop() throws IOException {
        Signals.send("STOP", process.pid());
    }

    /** Lets it go on (SIGCONT). */
    public void resume() throws IOException {
        Signals.send("CONT", process.pid());
    }

    /** The end of what it printed. */
    public String lastWords() {
        return LogTail.of(log);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
