package io.lograft.compat;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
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
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath);
    }

    /** Runs a command with this standard input, expects exit status 0, and returns its standard output. */
    public static String run(Path scratch, String input, List<String> command, String... arguments)
            throws IOException, InterruptedException {
        Path files = Files.createTempDirectory(scratch, "run");
        List<String> line =
                Stream.concat(command.stream(), Stream.of(arguments)).toList();
        Process process = new ProcessBuilder(line)
                .directory(scratch.toFile())
                .redirectInput(Files.writeString(files.resolve("in"), input).toFile())
                .redirectOutput(files.resolve("out").toFile())
                .redirectError(files.resolve("err").toFile())
                .start();
        try {
            boolean ended = process.waitFor(2, TimeUnit.MINUTES);
            String output = Files.readString(files.resolve("out"));
            assertTrue(
                    ended && process.exitValue() == 0,
                    line + (ended ? " failed\n" : " did not end\n") + Files.readString(files.resolve("err")) + output);
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
