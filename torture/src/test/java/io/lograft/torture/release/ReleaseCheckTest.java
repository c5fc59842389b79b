package io.lograft.torture.release;

import static io.lograft.torture.release.Examples.outcomeOf;
import static io.lograft.torture.release.Examples.scenario;
import static io.lograft.torture.release.Examples.withGap;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.bench.results.ResultsFile;
import io.lograft.bench.results.Run;
import io.lograft.bench.results.Value;
import io.lograft.torture.release.Outcome.Status;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a git repository of its own. */
final class ReleaseCheckTest {
    private static final String PRODUCT = "server/src/main/java/Node.java";
    private static final ReleaseCheck.Runner PASSES = step -> Outcome.of(Status.PASSED);

    @TempDir
    private Path root;

    @TempDir
    private Path target;

    private List<Step> steps = List.of(scenario("a"), scenario("b"));
    private final List<String> ran = new ArrayList<>();
    private final StringWriter out = new StringWriter();
    private boolean again;
    private SourceTree tree;

    @BeforeEach
    void createRepository() throws Exception {
        tree = new SourceTree(root);
        tree.output("git", "init", "--quiet");
        change("docs/results/reliability.md");
        commit(PRODUCT);
    }

    @Test
    void anInterruptedRunResumesAtTheStepThatDidNotEnd() throws Exception {
        assertThrows(
                InterruptedException.class,
                () -> run(step -> {
                    if (step.name().equals("b")) {
                        throw new InterruptedException();
                    }
                    return Outcome.of(Status.PASSED);
                }));

        assertEquals(0, run(PASSES));
        assertEquals(List.of("b"), ran);
    }

    @Test
    void afterAFixOnlyTheFailedStepRunsAgainAndItsFailureIsCounted() throws Exception {
        String before = tree.commit();
        assertEquals(
                ReleaseCheck.FAILED, run(step -> Outcome.of(step.name().equals("b") ? Status.FAILED : Status.PASSED)));
        commit(PRODUCT);

        assertEquals(0, run(PASSES));
        assertEquals(List.of("b"), ran);
        assertEquals(
                List.of(before, tree.commit()),
                steps.stream().map(progress()::of).map(Result::commit).toList());
        assertTrue(out.toString().contains("; earlier failures: 1"), out::toString);
    }

    @Test
    void aPassedStepRunsAgainOnRequestOrWithAnotherCommand() throws Exception {
        run(PASSES);
        steps = List.of(scenario("a"), new Step("faults", "b", 60, List.of("other")));
        run(PASSES);
        assertEquals(List.of("b"), ran);

        again = true;
        run(PASSES);
        assertEquals(List.of("a", "b"), ran);
    }

    @Test
    void aStepThatCannotRunLeavesTheCheckIncomplete() throws Exception {
        assertEquals(ReleaseCheck.INCOMPLETE, run(step -> Outcome.of(Status.NOT_RUN, "needs root")));
        run(PASSES);
        assertEquals(List.of("a", "b"), ran);
    }

    @Test
    void theListSumsThePlanAndWhatIsLeft() throws Exception {
        run(PASSES);

        check().list(List.of(scenario("a"), scenario("b"), scenario("c")));

        assertTrue(out.toString().strip().endsWith("total: 3 steps, 3 min planned, 1 min left"), out::toString);
    }

    @Test
    void reportsArePublishedWithoutDirtyingTheTree() throws Exception {
        ResultsFile file = new ResultsFile(root.resolve(ResultsFile.PUBLISHED));

        assertEquals(0, check().run(steps, List.of(step -> outcomeOf(withGap(30_000))), new PublishedReports(file)));

        Run run = file.read().get("b");
        assertEquals("torture/run b", run.command());
        assertEquals(Value.of(30_000), run.values().get("worst gap, ms"));
    }

    @Test
    void twoLanesWorkAtTheSameTimeFromBothEnds() throws Exception {
        CountDownLatch both = new CountDownLatch(2);
        Map<String, String> lanes = new ConcurrentHashMap<>();
        List<ReleaseCheck.Runner> runners = Stream.of("first", "second")
                .<ReleaseCheck.Runner>map(lane -> step -> {
                    lanes.put(step.name(), lane);
                    both.countDown();
                    return Outcome.of(both.await(1, TimeUnit.MINUTES) ? Status.PASSED : Status.FAILED);
                })
                .toList();
        steps = List.of(scenario("a"), scenario("b"), scenario("c"));

        assertEquals(0, check().run(steps, runners, (step, outcome) -> ran.add(step.name())));

        assertEquals(List.of("a", "b", "c"), ran.stream().sorted().toList());
        assertEquals(List.of("first", "second"), List.of(lanes.get("a"), lanes.get("c")));
    }

    @Test
    void theSecondTreeFollowsTheCommit() throws Exception {
        Path second = target.resolve("tree");
        tree.copyTo(second);
        commit(PRODUCT);

        tree.copyTo(second);

        assertEquals("++", Files.readString(second.resolve(PRODUCT)));
    }

    @Test
    void aDirtyTreeIsRefused() throws Exception {
        change("server/src/main/java/New.java");
        IOException refused = assertThrows(IOException.class, () -> run(PASSES));
        assertTrue(refused.getMessage().contains("New.java"), refused.getMessage());
        assertEquals(List.of(), ran);
    }

    @Test
    void anEditDuringAStepDiscardsItsResult() {
        assertThrows(
                IOException.class,
                () -> run(step -> {
                    change(PRODUCT);
                    return Outcome.of(Status.PASSED);
                }));
        assertFalse(Files.exists(target.resolve("progress.json")));
    }

    private int run(ReleaseCheck.Runner runner) throws IOException, InterruptedException {
        ran.clear();
        return check().run(steps, List.of(runner), (step, outcome) -> ran.add(step.name()));
    }

    private ReleaseCheck check() throws IOException {
        return new ReleaseCheck(tree, progress(), again, new PrintWriter(out));
    }

    private Progress progress() throws IOException {
        return new Progress(target.resolve("progress.json"));
    }

    private void commit(String file) throws IOException, InterruptedException {
        change(file);
        tree.output("git", "add", "--all");
        tree.output(
                "git",
                "-c",
                "user.name=t",
                "-c",
                "user.email=t@example.org",
                "commit",
                "--no-gpg-sign",
                "-m",
                "change");
    }

    private void change(String name) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, Files.exists(file) ? Files.readString(file) + "+" : "+");
    }
}
