package io.lograft.bench.compare;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Runs the system's tools. */
@NullMarked
final class Commands {
    private Commands() {}

    /** Returns the command's output, and throws if it fails. */
    static String run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed: " + output.strip());
        }
        return output;
    }

    /** Writes back all dirty pages. */
    static void sync() throws IOException, InterruptedException {
        run(List.of("sync"));
    }
}
