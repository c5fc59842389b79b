package io.lograft.torture.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.torture.release.Outcome.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs a step's command as a child process, and leaves none of its descendants behind. */
final class StepRunner implements ReleaseCheck.Runner {
    /** The exit statuses after SIGINT and SIGTERM. */
    private static final Set<Integer> INTERRUPTED = Set.of(130, 143);

    /** A step hangs if it takes this much longer than three times its plan. Suites differ widely, but are planned alike. */
    private static final long HANG_MINUTES = 60;

    private static final Duration GRACE = Duration.ofSeconds(20);

    private final Path root;
    private final Path logs;
    private final List<String> scenarioOptions;

    /** Collected while the child runs, because an orphan is nobody's descendant. */
    private final Set<ProcessHandle> started = new HashSet<>();

    private volatile boolean stopped;

    StepRunner(Path root, Path logs, List<String> scenarioOptions) {
        this.root = root;
        this.logs = logs;
        this.scenarioOptions = scenarioOptions;
    }

    @Override
    public Outcome run(Step step) throws IOException, InterruptedException {
        Path directory = Files.createDirectories(logs.resolve(step.name()));
        Path stdout = directory.resolve("stdout");
        Path stderr = directory.resolve("stderr");
        ProcessBuilder builder = new ProcessBuilder(command(step, directory))
                .directory(root.toFile())
                .redirectOutput(stdout.toFile())
                .redirectError(stderr.toFile());
        // Without it, the tests against the released versions are skipped.
        builder.environment().put("LOGRAFT_RELEASES", "required");
        Process child = start(builder);
        long limitMinutes = HANG_MINUTES + 3 * step.seconds() / 60;
        boolean ended;
        try {
            ended = await(child, Duration.ofMinutes(limitMinutes));
        } finally {
            endAll();
        }
        // Ctrl-C reaches the child too, and may end it before this process's shutdown hook starts.
        if (stopped || (ended && INTERRUPTED.contains(child.exitValue()))) {
            throw new InterruptedException(step.name() + " was interrupted");
        }
        return ended
                ? Outcome.read(step, child.exitValue(), text(stdout), text(stderr))
                : Outcome.of(Status.FAILED, "did not end within " + limitMinutes + " minutes");
    }

    /** Ends the running step without a result, and refuses further ones. Called from the shutdown hook. */
    void stop() {
        stopped = true;
        endAll();
    }

    private List<String> command(Step step, Path directory) {
        List<String> command = new ArrayList<>(step.command());
        if (step.kind() != Step.Kind.MAVEN_TEST && step.kind() != Step.Kind.SCRIPT) {
            command.addAll(List.of("--output", "json"));
        }
        if (step.runsScenario()) {
            command.addAll(List.of("--directory", directory.toString()));
            command.addAll(scenarioOptions);
        }
        return command;
    }

    private synchronized Process start(ProcessBuilder builder) throws IOException, InterruptedException {
        if (stopped) {
            throw new InterruptedException("the release check was interrupted");
        }
        Process child = builder.start();
        started.add(child.toHandle());
        child.getOutputStream().close();
        return child;
    }

    private boolean await(Process child, Duration limit) throws InterruptedException {
        long beganNs = System.nanoTime();
        while (!child.waitFor(2, TimeUnit.SECONDS)) {
            collect();
            if (System.nanoTime() - beganNs > limit.toNanos()) {
                return false;
            }
        }
        return true;
    }

    private synchronized void collect() {
        started.removeIf(process -> !process.isAlive());
        List<ProcessHandle> roots = started.stream()
                .filter(process -> process.parent().filter(started::contains).isEmpty())
                .toList();
        roots.forEach(process -> process.descendants().forEach(started::add));
    }

    /** SIGTERM comes first, so that a scenario can unmount its disks. */
    private synchronized void endAll() {
        collect();
        started.forEach(ProcessHandle::destroy);
        long beganNs = System.nanoTime();
        while (started.stream().anyMatch(ProcessHandle::isAlive) && System.nanoTime() - beganNs < GRACE.toNanos()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        collect();
        started.forEach(ProcessHandle::destroyForcibly);
        started.clear();
    }

    /** Tolerates malformed bytes. Paths become relative, because the results are published. */
    private String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), UTF_8).replace(root + "/", "");
    }
}
