package io.lograft.compat;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.testkit.ChildProcess;
import io.lograft.testkit.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The third-party programs that {@code compat/install} provides, and a way to run them. */
public final class Programs {
    public static final Path ROOT =
            Path.of(System.getProperty("lograft.root", "..")).toAbsolutePath();

    private Programs() {}

    public static Path installed(String name) {
        Path path = ROOT.resolve("compat/target/programs").resolve(name);
        assertTrue(Files.exists(path), path + " is missing; run compat/install");
        return path;
    }

    /** Kafka's broker and tools. */
    public static Path kafkaLibraries() {
        return installed("kafka");
    }

    /** The command that starts a short-lived JVM, up to its main class. */
    public static List<String> java(String classPath) {
        return List.of(ChildProcess.JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath);
    }

    /** Runs a command with this standard input, expects exit status 0, and returns its standard output. */
    public static String run(Path scratch, String input, List<String> command, String... arguments) {
        List<String> line =
                Stream.concat(command.stream(), Stream.of(arguments)).toList();
        try {
            return Commands.run(new ProcessBuilder(line).directory(scratch.toFile()), input);
        } catch (IOException failed) {
            // A test that awaits an assertion then tries again.
            throw new AssertionError(failed.getMessage(), failed);
        }
    }
}
