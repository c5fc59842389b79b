package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs every block of the README, the how-tos and the tutorial that is fenced {@code sh}, in order, as a newcomer would:
 * on one local cluster, which the README's first command brings up.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("exclusive")
final class DocumentsIT {
    private static final Path ROOT = Path.of("..");
    private static final Path README = ROOT.resolve("README.md");
    private static final Path HOW_TO = ROOT.resolve("docs/how-to");

    /** The last one, since it stops the cluster. */
    private static final Path BACKUP = HOW_TO.resolve("backup.md");

    /** For hosts of their own: HostsIT runs it. */
    private static final Path DEPLOY = HOW_TO.resolve("deploy.md");

    /** For a Kubernetes cluster: deploy/src/test/containers/kubernetes-test runs its procedures. */
    private static final Path KUBERNETES = HOW_TO.resolve("kubernetes.md");

    private static final Path TUTORIAL = ROOT.resolve("docs/tutorial.md");
    private static final String DEMO = "./lograft demo";
    private static final String BUILD = "./mvnw verify";
    private static final String WIPE = "./lograft down --wipe";
    /** Pages may end with this, or with its last line; it is done once, after all of them. */
    private static final String TIDY_UP = "./lograft status\n" + WIPE;

    private static final String HEALTH = "./lograft cluster health";
    private static final Duration BLOCK_LIMIT = Duration.ofMinutes(4);

    @TempDir
    private static Path directory;

    private Shell shell;
    private Path cluster;

    @BeforeAll
    void prepare() throws IOException {
        List<Integer> taken = IntStream.of(9092, 9102, 9112)
                .flatMap(first -> IntStream.range(first, first + 4))
                .filter(port -> !FreePorts.isFree(port))
                .boxed()
                .toList();
        assertEquals(
                List.of(),
                taken,
                "the commands in the documents need these ports; stop what listens there (./lograft down stops a local cluster) and run the tests again");
        shell = new Shell(directory);
        cluster = shell.home().resolve(".lograft").resolve("local");
        List<String> blocks = MarkdownPage.read(README).blocks("sh");
        assertEquals(DEMO, blocks.get(0), "the README's first command");
        assertEquals(
                List.of(WIPE, BUILD),
                blocks.subList(blocks.size() - 2, blocks.size()),
                "the README stops the cluster, and then runs the tests");
    }

    @AfterAll
    void tidyUp() throws IOException, InterruptedException {
        try {
            shell.bash(TIDY_UP).expect(0);
            assertTrue(Files.notExists(cluster), "nothing is left");
        } finally {
            shell.endNodes(cluster);
        }
    }

    static List<Path> howTos() throws IOException {
        try (Stream<Path> howTos = Files.list(HOW_TO)) {
            return howTos.filter(page -> !List.of(BACKUP, DEPLOY, KUBERNETES).contains(page))
                    .sorted()
                    .toList();
        }
    }

    @Test
    @Order(1)
    void theReadmeWorks() throws IOException, InterruptedException {
        runBlocks(README);
    }

    @ParameterizedTest
    @MethodSource("howTos")
    @Order(2)
    @Tag("long")
    void aHowToWorks(Path page) throws IOException, InterruptedException {
        runBlocks(page);
    }

    @Test
    @Order(3)
    void theTutorialAndABackupWork() throws IOException, InterruptedException {
        runBlocks(TUTORIAL);
        runBlocks(BACKUP);
    }

    private void runBlocks(Path page) throws IOException, InterruptedException {
        List<String> blocks = MarkdownPage.read(page).blocks("sh");
        assertFalse(blocks.isEmpty(), page + " shows no commands");
        if (blocks.stream().anyMatch(block -> block.contains("examples/python"))) {
            new Languages(shell).requirePython();
        }
        for (String block : blocks) {
            if (block.lines().anyMatch(HEALTH::equals) && page.endsWith("tutorial.md")) {
                // A reader takes longer than the restarted node needs to rejoin every ISR.
                Awaitility.await()
                        .atMost(BLOCK_LIMIT)
                        .pollInSameThread()
                        .until(() -> shell.bash(HEALTH).exitCode() == 0);
            }
            if (block.equals(BUILD)) {
                isWhatRunsNow();
            } else if (!block.equals(TIDY_UP) && !block.equals(WIPE)) {
                shell.bash(block, BLOCK_LIMIT).expect(0);
            }
        }
    }

    /** The block that runs the tests is this very run: to start it again from here would never end. */
    private void isWhatRunsNow() {
        assertTrue(Files.isExecutable(shell.root().resolve("mvnw")), "mvnw can be run");
        assertTrue(
                Files.isRegularFile(shell.root().resolve("deploy/target/lograft-" + version() + ".tar.gz")),
                "phase verify has packaged the distribution that these tests use");
        System.out.println("README: '" + BUILD + "' is the build that is running now");
    }

    private static String version() {
        String distribution = Path.of(System.getProperty("lograft.distribution"))
                .getFileName()
                .toString();
        return distribution.substring("lograft-".length());
    }
}
