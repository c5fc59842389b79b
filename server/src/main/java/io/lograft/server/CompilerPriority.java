package io.lograft.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;

/**
 * Lowers the priority of the JVM's optimizing compiler, C2, on Linux. The JVM's own option would lower C1 too, which leaves a busy
 * node in the interpreter for minutes.
 */
@NullMarked
final class CompilerPriority {
    private static final Logger LOG = LogManager.getLogger(CompilerPriority.class);
    private static final String UNCHANGED = "The C2 compiler keeps its priority: {}";

    private CompilerPriority() {}

    /** Applies the nice value that the launcher passes, if any. Does not wait. */
    static void lower() {
        String nice = System.getProperty("lograft.c2.nice");
        if (nice != null) {
            Thread thread = new Thread(() -> renice(nice), "renice");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void renice(String nice) {
        try {
            List<String> threads = c2Threads();
            if (threads.isEmpty()) {
                return;
            }
            List<String> command = new ArrayList<>(List.of("renice", nice, "-p"));
            command.addAll(threads);
            Process renice = new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String error = new String(renice.getErrorStream().readAllBytes(), ISO_8859_1);
            if (renice.waitFor() != 0) {
                LOG.info(UNCHANGED, error.lines().findFirst().orElse("renice failed"));
            }
        } catch (IOException unavailable) {
            LOG.info(UNCHANGED, unavailable.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static List<String> c2Threads() throws IOException {
        List<String> ids = new ArrayList<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            for (Path thread : threads) {
                if (isC2(thread)) {
                    ids.add(String.valueOf(thread.getFileName()));
                }
            }
        }
        return ids;
    }

    private static boolean isC2(Path thread) {
        try {
            return Files.readString(thread.resolve("comm"), ISO_8859_1).startsWith("C2 Compiler");
        } catch (IOException exited) {
            return false;
        }
    }
}
