package io.lograft.torture.release;

import static io.lograft.torture.release.Examples.scenario;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.torture.release.Outcome.Status;
import io.lograft.torture.release.ReleaseCheck.Repeat;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a git repository of its own. */
final class ReleaseCheckTest {
    private static final String PRODUCT = "server/src/main/java/Node.java";
    private static final ReleaseCheck.Runner PASSES = step -> Outcome.of(Status.PASSED);

    @TempDir
    private Path root;

    private List<Step> steps = List.of(scenario("a"), scenario("b"));
    private final List<String> ran = new ArrayList<>();
    private SourceTree tree;

    @BeforeEach
    void createRepository() throws Exception {
        tree = new SourceTree(root);
        tree.git("init", "--quiet");
        commit(PRODUCT, ReliabilityPage.FILE);
    }

    @Test
    void anInterruptedRunResumesAtTheStepThatDidNotEnd() throws Exception {
        assertThrows(
                InterruptedException.class,
                () -> check(Repeat.FIXED, step -> {
                    if (step.name().equals("b")) {
                        throw new InterruptedException();
                    }
                    return Outcome.of(Status.MISSED);
                }));
        assertEquals(List.of(Status.MISSED, Status.NOT_RUN), statuses());

        assertEquals(0, check(Repeat.FIXED, PASSES));
        assertEquals(List.of("b"), ran);
        assertEquals(tree.commit(), saved().get(1).origin().commit());
    }

    @Test
    void onlyAChangeOfTheProductOutdatesAResult() throws Exception {
        check(Repeat.FIXED, PASSES);
        commit("README.md", "server/src/test/java/NodeTest.java", "torture/run");
        check(Repeat.OUTDATED, PASSES);
        assertEquals(List.of(), ran);

        commit(PRODUCT);
        check(Repeat.OUTDATED, PASSES);
        assertEquals(List.of("a", "b"), ran);
    }

    @Test
    void aChangeOfConnectOutdatesOnlyTheStepsThatRunIt() throws Exception {
        steps = Steps.all(Path.of("..")).stream()
                .filter(step -> step.name().matches("killed-leader|rolling-upgrade.*4ae0a58|everything|ConnectIT"))
                .toList();
        check(Repeat.FIXED, PASSES);
        assertEquals(5, ran.size());

        commit("connect/src/main/java/Worker.java");
        check(Repeat.OUTDATED, PASSES);
        assertEquals(List.of("rolling-upgrade-services.4ae0a58", "everything", "ConnectIT"), ran);

        commit("service/src/main/java/connect/Client.java");
        check(Repeat.OUTDATED, PASSES);
        assertEquals(5, ran.size());
    }

    @Test
    void afterAFixOnlyTheFailedStepRunsAgainAndEachKeepsItsCommit() throws Exception {
        String before = tree.commit();
        check(Repeat.FIXED, step -> Outcome.of(step.name().equals("b") ? Status.FAILED : Status.PASSED));
        commit(PRODUCT);

        assertEquals(0, check(Repeat.FIXED, PASSES));
        assertEquals(
                List.of(before, tree.commit()),
                saved().stream().map(result -> result.origin().commit()).toList());
        assertEquals(0, saved().get(1).earlierFailures());
    }

    @Test
    void aStepWhoseCommandChangedRunsAgain() throws Exception {
        check(Repeat.FIXED, PASSES);
        steps = List.of(scenario("a"), new Step(Section.MATRIX, "b", "", 1, Step.Kind.SCENARIO, List.of("other")));
        check(Repeat.FIXED, PASSES);
        assertEquals(List.of("b"), ran);
    }

    @Test
    void aFailureStaysUntilItIsRunAgainAndIsThenStillCounted() throws Exception {
        assertEquals(ReleaseCheck.FAILED, check(Repeat.FIXED, step -> Outcome.of(Status.FAILED)));
        assertEquals(ReleaseCheck.FAILED, check(Repeat.FIXED, PASSES));
        assertEquals(0, check(Repeat.ALL, PASSES));
        assertEquals(1, saved().get(0).earlierFailures());
    }

    @Test
    void aStepThatCannotRunLeavesTheCheckIncomplete() throws Exception {
        assertEquals(ReleaseCheck.INCOMPLETE, check(Repeat.FIXED, step -> Outcome.of(Status.NOT_RUN, "needs root")));
        check(Repeat.FIXED, PASSES);
        assertEquals(List.of("a", "b"), ran);
    }

    @Test
    void theListCountsTheStepsThatTheSameFlagsWouldRun() throws Exception {
        Step outdated = new Step(Section.MATRIX, "outdated", "", 1, Step.Kind.SCENARIO, List.of("a"));
        Step current = new Step(Section.MATRIX, "current", "", 2, Step.Kind.SCENARIO, List.of("b"));
        Step notRun = new Step(Section.MATRIX, "not-run", "", 4, Step.Kind.SCENARIO, List.of("c"));
        steps = List.of(outdated);
        check(Repeat.FIXED, PASSES);
        commit(PRODUCT);
        steps = List.of(outdated, current);
        check(Repeat.FIXED, PASSES);
        steps = List.of(outdated, current, notRun);

        assertEquals(
                List.of(
                        "matrix: 3 steps, about 7 min, 5 min left",
                        "outdated 1.0 min passed, on other product sources",
                        "current 2.0 min passed",
                        "not-run 4.0 min not run",
                        "total: 3 steps, about 7 min, 5 min left"),
                list(Repeat.OUTDATED));
        assertEquals(
                "matrix: 3 steps, about 7 min, 4 min left", list(Repeat.FIXED).get(0));
        assertEquals(
                "matrix: 3 steps, about 7 min, 7 min left", list(Repeat.ALL).get(0));
    }

    @Test
    void aDirtyTreeIsRefused() throws Exception {
        change("server/src/main/java/New.java");
        IOException refused = assertThrows(IOException.class, () -> check(Repeat.FIXED, PASSES));
        assertTrue(refused.getMessage().contains("New.java"), refused.getMessage());
        assertEquals(List.of(), ran);
    }

    @Test
    void anEditDuringAStepDiscardsItsResult() {
        assertThrows(
                IOException.class,
                () -> check(Repeat.FIXED, step -> {
                    change(PRODUCT);
                    return Outcome.of(Status.PASSED);
                }));
        assertFalse(Files.exists(root.resolve(Results.FILE)));
    }

    private int check(Repeat repeat, ReleaseCheck.Runner runner) throws IOException, InterruptedException {
        ran.clear();
        return new ReleaseCheck(
                        tree,
                        new Results(root.resolve(Results.FILE), steps),
                        step -> {
                            ran.add(step.name());
                            return runner.run(step);
                        },
                        results -> change(ReliabilityPage.FILE),
                        new PrintWriter(new StringWriter()))
                .run(steps, repeat);
    }

    private List<String> list(Repeat repeat) throws IOException, InterruptedException {
        StringWriter text = new StringWriter();
        new StepList(tree.sources(), repeat)
                .print(new Results(root.resolve(Results.FILE), steps).all(), new PrintWriter(text));
        return text.toString()
                .lines()
                .map(line -> line.strip().replaceAll(" +", " "))
                .toList();
    }

    private List<Result> saved() throws IOException {
        return Results.read(root.resolve(Results.FILE));
    }

    private List<Status> statuses() throws IOException {
        return saved().stream().map(Result::status).toList();
    }

    private void commit(String... files) throws IOException, InterruptedException {
        for (String file : files) {
            change(file);
        }
        tree.git("add", "--all");
        tree.git("-c", "user.name=t", "-c", "user.email=t@example.org", "commit", "--no-gpg-sign", "-m", "change");
    }

    private void change(String name) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, Files.exists(file) ? Files.readString(file) + "+" : "+");
    }
}
