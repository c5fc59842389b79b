package io.lograft.server.cluster;

import io.lograft.testkit.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The JVM of a test node. Startup is mostly class loading, so the nodes share a class-data archive, as in the distribution. */
final class NodeJvm {

    /** The command up to the main class. */
    static final List<String> COMMAND = command();

    private NodeJvm() {}

    private static List<String> command() {
        // Only jars can be archived, and they must be a prefix of the class path.
        List<String> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .sorted(Comparator.comparing(entry -> !entry.endsWith(".jar")))
                .toList();
        Path archive = archive(
                classPath.stream().filter(entry -> entry.endsWith(".jar")).toList());
        return List.of(
                ChildProcess.JAVA,
                "-Xmx192m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:SharedArchiveFile=" + archive,
                "-Xlog:cds=off",
                "-cp",
                String.join(File.pathSeparator, classPath));
    }

    /** If the dump fails, the JVM ignores the file and nodes start more slowly. */
    private static Path archive(List<String> jars) {
        try {
            Path archive = Files.createTempFile(Path.of("target"), "node-classes", ".jsa");
            archive.toFile().deleteOnExit();
            new ProcessBuilder(
                            ChildProcess.JAVA,
                            "-Xshare:dump",
                            "-XX:+UseSerialGC",
                            "-XX:SharedClassListFile=../deploy/src/main/dist/lib/classes.lst",
                            "-XX:SharedArchiveFile=" + archive,
                            "-cp",
                            String.join(File.pathSeparator, jars))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .onExit()
                    .join();
            return archive;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
