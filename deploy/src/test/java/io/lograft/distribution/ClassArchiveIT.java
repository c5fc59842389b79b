package io.lograft.distribution;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The class-data archive that the build makes: it is used, its list of classes is not stale, and a distribution that it was not made for runs
 * without it. A stale list is made anew by {@code deploy/src/build/class-list.sh}.
 */
final class ClassArchiveIT {
    private static final String FROM_ARCHIVE = "source: shared objects file";

    /** Some classes are never archived: those that the virtual machine or a library makes while it runs, and JFR's events. */
    private static final double ENOUGH = 0.9;

    /** The JVM does not archive a tenth of Ratis' lambdas, and an edit renumbers those of its class. */
    private static final double ENOUGH_LAMBDAS = 0.75;

    /** Training takes over a minute on two idle cores, and other tests run beside it. */
    private static final Duration TRAINING_LIMIT = Duration.ofMinutes(6);

    @TempDir
    private Path directory;

    @Test
    void aCommandsClassesComeFromTheArchive() throws IOException, InterruptedException {
        Path log = directory.resolve("command-classes");
        new Shell(directory)
                .bash("LOGRAFT_JVM_OPTS=-Xlog:class+load:file=" + log + " \"$LOGRAFT\" topic create --help")
                .expect(0);
        assertMostComeFromTheArchive(log);
    }

    @Test
    void aNodesClassesComeFromTheArchive() throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        int port = FreePorts.base(1);
        shell.bash("""
                        LOGRAFT_JVM_OPTS=-Xlog:class+load:file=%1$s/node-classes-%%p "$LOGRAFT" up --nodes 1 --base-port %2$d --data %1$s/cluster
                        """.formatted(directory, port)).expect(0);
        try {
            await("Kafka's APIs are loaded before a client connects")
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> nodeLines().stream().anyMatch(line -> line.contains("] io.lograft.kafka.Routes ")));
            shell.bash("""
                            echo bootstrap.servers=127.0.0.1:%2$d >%1$s/kafka.properties
                            "%3$s/bin/java" -XX:TieredStopAtLevel=1 -cp "${LOGRAFT%%/bin/*}/lib/*" io.lograft.kafka.training.KafkaTraining %1$s/kafka.properties
                            """.formatted(directory, port, System.getProperty("java.home")))
                    .expect(0);
        } finally {
            shell.lograft("down", "--data", directory + "/cluster", "--wipe").expect(0);
        }
        assertEquals(2, nodeLogs().size(), "the logs of the command and its node");
        for (Path each : nodeLogs()) {
            assertMostComeFromTheArchive(each);
        }
        for (String name : List.of("org.apache.ratis", "org.apache.kafka", "io.lograft", "io.lograft.kafka")) {
            assertLambdasAreArchived(nodeLines(), name);
        }
    }

    private List<Path> nodeLogs() throws IOException {
        try (var logs = Files.list(directory)) {
            return logs.filter(file -> file.getFileName().toString().startsWith("node-classes"))
                    .toList();
        }
    }

    private List<String> nodeLines() throws IOException {
        List<String> lines = new ArrayList<>();
        for (Path each : nodeLogs()) {
            lines.addAll(Files.readAllLines(each));
        }
        return lines;
    }

    @Test
    void aCopyElsewhereRunsWithoutAndSaysNothing() throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        Path home = shell.launcher().getParent().getParent();
        Path log = directory.resolve("moved-classes");
        Result told = shell.bash("""
                        cp -R %1$s %2$s/moved
                        LOGRAFT_JVM_OPTS=-Xlog:class+load:file=%3$s %2$s/moved/bin/lograft --version
                        rm -r %2$s/moved
                        """.formatted(home, directory, log)).expect(0);
        assertEquals("", told.err());
        assertTrue(
                Files.readAllLines(log).stream().anyMatch(line -> line.contains(FROM_ARCHIVE)),
                "the Java's own archive is used still");
    }

    @Test
    @Tag("long")
    void afterTrainingANodeGeneratesFewLambdasAndNothingIsLeftBehind() throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        shell.bash("""
                        mkdir -p %2$s/trained %2$s/tmp
                        cp -R %1$s/bin %1$s/conf %1$s/lib %2$s/trained
                        TMPDIR=%2$s/tmp %2$s/trained/bin/class-archive --train
                        rmdir %2$s/tmp
                        """.formatted(shell.launcher().getParent().getParent(), directory), TRAINING_LIMIT)
                .expect(0);
        shell.bash("""
                        LOGRAFT_JVM_OPTS=-Xlog:class+load:file=%1$s/classes-%%p %1$s/trained/bin/lograft up --nodes 1 --base-port %2$d --data %1$s/cluster
                        %1$s/trained/bin/lograft down --data %1$s/cluster --wipe
                        grep -h '[$][$]Lambda' %1$s/classes-* >%1$s/lambdas
                        rm -r %1$s/trained
                        """.formatted(directory, FreePorts.base(1))).expect(0);
        assertLambdasAreArchived(Files.readAllLines(directory.resolve("lambdas")), "org.apache.logging.log4j.core");
    }

    private static void assertLambdasAreArchived(List<String> log, String packageName) {
        List<String> lambdas = log.stream()
                .filter(line -> line.contains("] " + packageName) && line.contains("$$Lambda"))
                .toList();
        long archived =
                lambdas.stream().filter(line -> line.contains(FROM_ARCHIVE)).count();
        assertTrue(
                archived > 0 && archived >= ENOUGH_LAMBDAS * lambdas.size(),
                () -> archived + " of " + lambdas.size() + " lambdas of " + packageName
                        + " come from the archive; run deploy/src/build/class-list.sh");
    }

    private static void assertMostComeFromTheArchive(Path log) throws IOException {
        List<String> named = Files.readAllLines(log).stream()
                .filter(line ->
                        line.contains(" source: ") && !line.contains("$$Lambda") && !line.contains("LambdaForm"))
                .toList();
        long archived =
                named.stream().filter(line -> line.contains(FROM_ARCHIVE)).count();
        List<String> rest =
                named.stream().filter(line -> !line.contains(FROM_ARCHIVE)).toList();
        assertTrue(
                archived >= ENOUGH * named.size(),
                () -> archived + " of " + named.size()
                        + " classes come from the archive; run deploy/src/build/class-list.sh to renew its"
                        + " list. Not in it: " + rest.subList(0, Math.min(rest.size(), 40)));
    }
}
