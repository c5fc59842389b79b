package io.lograft.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** A process that appends its output to a log file. It is killed when it is closed, and at the latest when this JVM exits. */
@NullMarked
public final class ChildProcess implements AutoCloseable {
    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final Duration KILL_LIMIT = Duration.ofSeconds(30);
    private static final Duration AWAIT_LIMIT = Duration.ofMinutes(5);
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly), "kill-children"));
    }

    private final Process process;
    private final Path log;

    public ChildProcess(List<String> command, Path log) throws IOException {
        this(new ProcessBuilder(command), log);
    }

    /** Starts the process with the builder's directory, environment and input. */
    public ChildProcess(ProcessBuilder builder, Path log) throws IOException {
        this.log = log;
        this.process = builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        RUNNING.add(process);
        var unused = process.onExit().thenAccept(RUNNING::remove);
    }

    /** Returns the command that runs a main class from this JVM's class path. */
    public static List<String> java(List<String> options, Class<?> main, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(JAVA));
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(arguments);
        return command;
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** The process must have exited. */
    public int exitCode() {
        return process.exitValue();
    }

    /** Returns the end of the log, for a message. */
    public String lastWords() {
        return LogTail.of(log);
    }

    /** Writes a line to the standard input. */
    public void send(String line) throws IOException {
        process.outputWriter().append(line).append('\n').flush();
    }

    /** Polls until the condition holds. Fails if the process exits first, or after five minutes. */
    public void await(Duration interval, Callable<Boolean> condition) throws Exception {
        long startedNs = System.nanoTime();
        while (!condition.call()) {
            if (exitsWithin(interval)) {
                throw failure("exited with " + exitCode());
            }
            if (System.nanoTime() - startedNs > AWAIT_LIMIT.toNanos()) {
                throw failure("has stalled for " + AWAIT_LIMIT.toSeconds() + " s");
            }
        }
    }

    /** Suspends the process with SIGSTOP. */
    public void stop() throws IOException {
        signal("STOP");
    }

    /** Continues the process with SIGCONT. */
    public void resume() throws IOException {
        signal("CONT");
    }

    private void signal(String name) throws IOException {
        // The shell has kill built in; the program is missing on a Linux without procps.
        Commands.run(List.of("sh", "-c", "kill -s " + name + " " + process.pid()));
    }

    /** Closes the standard input, and then acts as {@link #awaitExit}. */
    public int endInput(Duration limit) throws IOException {
        process.getOutputStream().close();
        return awaitExit(limit);
    }

    /** Sends SIGTERM, and then acts as {@link #awaitExit}. */
    public int terminate(Duration limit) throws IOException {
        process.destroy();
        return awaitExit(limit);
    }

    /** Sends SIGKILL, and waits until the process has exited. */
    public void kill() throws IOException {
        process.destroyForcibly();
        awaitExit(KILL_LIMIT);
    }

    /** Returns the exit code, or fails if the process still runs after the limit. */
    public int awaitExit(Duration limit) throws IOException {
        if (!exitsWithin(limit)) {
            throw failure("did not exit within " + limit.toSeconds() + " s");
        }
        return exitCode();
    }

    private boolean exitsWithin(Duration limit) throws IOException {
        try {
            return process.waitFor(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for process " + process.pid(), stop);
        }
    }

    private IOException failure(String what) {
        return new IOException("process " + process.pid() + " " + what + "; " + log + " ends:\n" + lastWords());
    }

    @Override
    public void close() {
        try {
            kill();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
