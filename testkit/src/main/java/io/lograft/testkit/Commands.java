package io.lograft.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Runs commands to their end. */
@NullMarked
public final class Commands {
    private static final long LIMIT_SECONDS = 300;

    private Commands() {}

    /** Returns the command's standard output and error, and throws if it fails. */
    public static String run(List<String> command) throws IOException {
        return run(new ProcessBuilder(command).redirectErrorStream(true), "");
    }

    /** Returns the standard output for this input. Throws, with all output, unless the command exits with 0 within five minutes. */
    public static String run(ProcessBuilder builder, String input) throws IOException {
        Path in = Files.writeString(Files.createTempFile("command", ".in"), input);
        Path out = Files.createTempFile("command", ".out");
        Path err = Files.createTempFile("command", ".err");
        try {
            Process process = builder.redirectInput(in.toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            boolean exited = exitsInTime(process);
            if (!exited || process.exitValue() != 0) {
                throw new IOException(String.join(" ", builder.command())
                        + (exited
                                ? " exited with " + process.exitValue()
                                : " did not exit within " + LIMIT_SECONDS + " s")
                        + ": " + (text(err) + text(out)).strip());
            }
            return text(out);
        } finally {
            for (Path file : List.of(in, out, err)) {
                Files.delete(file);
            }
        }
    }

    private static boolean exitsInTime(Process process) throws IOException {
        try {
            return process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for process " + process.pid(), stop);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8);
    }

    /** Writes back all dirty pages. */
    public static void sync() throws IOException {
        run(List.of("sync"));
    }
}
