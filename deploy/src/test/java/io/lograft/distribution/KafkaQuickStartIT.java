package io.lograft.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the programs and commands of docs/kafka-clients.md in order, and compares their output with the page's. The
 * cluster has one node on a free port. The commands download the clients from Maven Central, PyPI and the Go module proxy.
 */
@Tag("long")
final class KafkaQuickStartIT {
    private static final String PAGE_ADDRESS = "127.0.0.1:9092";
    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final List<Program> PROGRAMS = List.of(
            new Program("java", "QuickStart.java"),
            new Program("python", "quick_start.py"),
            new Program("go", "quick_start.go"));

    /** Go's module cache is read-only by default, and this one is in a temporary directory. */
    private static final String WRITABLE_GO_CACHE = "export GOFLAGS=\"${GOFLAGS:-} -modcacherw\"\n";

    private record Program(String language, String file) {}

    @Test
    void eachProgramPrintsWhatThePageShowsAndResumesAtItsCommittedOffset(@TempDir Path directory)
            throws IOException, InterruptedException {
        Shell shell = new Shell(directory);
        new Languages(shell).requireMavenPipAndGo();
        MarkdownPage page = MarkdownPage.read(shell.root().resolve("docs/kafka-clients.md"));
        List<String> commands = page.blocks("sh");
        List<String> outputs = page.blocks("text");
        assertEquals(PROGRAMS.size() + 2, commands.size(), "the start, one block for each program, and the clean-up");
        assertEquals(PROGRAMS.size(), outputs.size());
        int port = FreePorts.base(1);
        try {
            runLograft(shell, commands.get(0).replace("./lograft up", "./lograft up --nodes 1 --base-port " + port));
            for (int i = 0; i < PROGRAMS.size(); i++) {
                Path project = save(page, PROGRAMS.get(i), directory, port);
                assertEquals(outputs.get(i), run(shell, project, commands.get(i + 1)));
            }
            for (int i = 0; i < PROGRAMS.size(); i++) {
                String lastCommand =
                        commands.get(i + 1).substring(commands.get(i + 1).lastIndexOf('\n') + 1);
                String again = run(shell, directory.resolve(PROGRAMS.get(i).language()), lastCommand);
                assertEquals(String.valueOf(i + 1), again.substring(0, again.indexOf(':')), again);
            }
            runLograft(shell, commands.get(commands.size() - 1));
        } finally {
            shell.endNodes(shell.home().resolve(".lograft/local"));
        }
    }

    private static Path save(MarkdownPage page, Program program, Path directory, int port) throws IOException {
        List<String> sources = page.blocks(program.language());
        assertEquals(1, sources.size(), "programs in " + program.language());
        Path project = Files.createDirectory(directory.resolve(program.language()));
        Files.writeString(project.resolve(program.file()), sources.get(0).replace(PAGE_ADDRESS, "127.0.0.1:" + port));
        return project;
    }

    private static void runLograft(Shell shell, String commands) throws IOException, InterruptedException {
        shell.bash(commands.replace("./lograft", "\"$LOGRAFT\""), LIMIT).expect(0);
    }

    /** The standard output, without the colour codes that some builds of Maven print even with {@code -q}. */
    private static String run(Shell shell, Path project, String commands) throws IOException, InterruptedException {
        return shell.bash(WRITABLE_GO_CACHE + "cd '" + project + "'\n" + commands, LIMIT)
                .expect(0)
                .out()
                .replaceAll("\\e\\[[0-9;]*m", "")
                .strip();
    }
}
