package io.lograft.torture.release;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StepRunnerTest {
    @Test
    void notesAreShortAndHaveNoAbsolutePaths(@TempDir Path root) throws Exception {
        String report = """
                {"scenarios": [{"table": [{"rounds": 0}], "figures": {}, "violations": ["%s/node.log", "%s"]}]}
                """.formatted(root, "x".repeat(4_000));
        Path script = Files.createDirectory(root.resolve("torture")).resolve("run");
        Files.writeString(script, "#!/bin/sh\necho '" + report + "'");
        assertTrue(script.toFile().setExecutable(true));
        Step step = new Step("other", "s", 1, List.of("torture/run"));

        Outcome outcome = new StepRunner(root, root, List.of()).run(step);

        assertEquals(List.of("node.log", "x".repeat(200) + "…"), outcome.notes());
    }

    @Test
    void stepsTestTheReleasedVersions(@TempDir Path root) throws Exception {
        List<String> command = List.of("sh", "-c", "printf %s \"$LOGRAFT_RELEASES\"");

        new StepRunner(root, root, List.of()).run(new Step("other", "s", 1, command));

        assertEquals("required", Files.readString(root.resolve("s/stdout")));
    }

    @Test
    void stoppingEndsTheChildsDescendantsAndGivesNoResult(@TempDir Path root) throws Exception {
        List<String> command = List.of("sh", "-c", "sleep 600 & echo $! >next; mv next pid; wait; wait");
        StepRunner runner = new StepRunner(root, root, List.of());
        FutureTask<Outcome> run = new FutureTask<>(() -> runner.run(new Step("other", "s", 1, command)));
        new Thread(run).start();
        await().until(() -> Files.exists(root.resolve("pid")));
        long pid = Long.parseLong(Files.readString(root.resolve("pid")).strip());
        ProcessHandle grandchild = ProcessHandle.of(pid).orElseThrow();

        runner.stop();

        assertInstanceOf(
                InterruptedException.class,
                assertThrows(ExecutionException.class, run::get).getCause());
        // A process that has ended has no command, even before its parent collects it.
        await().until(() -> grandchild.info().command().isEmpty());
    }
}
