package io.lograft.torture.release;

import io.lograft.torture.release.ReleaseCheck.Repeat;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command behind {@code torture/release-check}. */
@Command(
        name = "torture/release-check",
        sortOptions = false,
        description = "Run the checks that CI has no time for. Steps that already have a result are skipped.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:No step failed; time limits may have been missed.",
            "1:A step found an anomaly or failed.",
            "2:Usage error, or uncommitted changes.",
            "3:No step failed, but some could not run on this machine."
        })
public final class ReleaseCheckMain implements Callable<Integer> {
    private static final int INTERRUPTED = 130;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "SECTION|STEP", arity = "0..*", description = "What to run; see --list. Default: all.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--list", description = "List the steps with their estimated minutes and results.")
    private boolean list;

    @Option(names = "--current", description = "Also run steps whose result is from other product sources.")
    private boolean current;

    @Option(names = "--again", description = "Also run steps that have a result.")
    private boolean again;

    @Option(
            names = "--results",
            paramLabel = "FILE",
            description = "Use this file instead of " + Results.FILE + ", and leave the reliability page unchanged.")
    private @Nullable Path otherFile;

    @Option(names = "--base-port", paramLabel = "PORT", description = "The first port of the scenarios' nodes.")
    private int basePort;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    boolean help;

    private final Path root = Path.of(System.getProperty("lograft.source", ".."));

    public static void main(String[] args) {
        System.exit(new CommandLine(new ReleaseCheckMain()).execute(args));
    }

    @Override
    public Integer call() {
        try {
            return execute();
        } catch (IOException refused) {
            spec.commandLine().getErr().println("release-check: " + refused.getMessage());
            return ReleaseCheck.REFUSED;
        } catch (InterruptedException interrupted) {
            spec.commandLine().getErr().println("release-check: interrupted; run the command again to resume");
            return INTERRUPTED;
        }
    }

    private int execute() throws IOException, InterruptedException {
        List<Step> steps = Steps.all(root);
        List<Step> selected = select(steps);
        SourceTree tree = new SourceTree(root);
        Path file = otherFile == null ? root.resolve(Results.FILE) : otherFile.toAbsolutePath();
        Results results = new Results(file, steps);
        PrintWriter out = spec.commandLine().getOut();
        Repeat repeat = again ? Repeat.ALL : current ? Repeat.OUTDATED : Repeat.FIXED;
        if (list) {
            new StepList(tree.sources(), repeat)
                    .print(selected.stream().map(results::of).toList(), out);
            return 0;
        }
        if (!Files.isDirectory(file.resolve("..").normalize())) {
            throw new IOException("the directory of " + file + " does not exist; create it");
        }
        Path logs = Files.createDirectories(root.resolve("torture/target/release-check"));
        try (FileChannel lock =
                FileChannel.open(logs.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new IOException("another release check is running in this tree; wait for it to end");
            }
            StepRunner runner = new StepRunner(root, logs, List.of("--base-port", Integer.toString(basePort)));
            Runtime.getRuntime().addShutdownHook(new Thread(runner::stop, "end-of-step"));
            out.println("Results go to " + file + ", and each step's output to " + logs);
            return new ReleaseCheck(tree, results, runner, this::updatePage, out).run(selected, repeat);
        }
    }

    private void updatePage(List<Result> results) throws IOException {
        if (otherFile == null) {
            Path page = root.resolve(ReliabilityPage.FILE);
            Files.writeString(page, ReliabilityPage.render(Files.readString(page), results));
        }
    }

    private List<Step> select(List<Step> steps) {
        for (String name : names) {
            if (steps.stream().noneMatch(step -> isCalled(step, name))) {
                throw new ParameterException(
                        spec.commandLine(), "no section or step is called '" + name + "'; --list shows them");
            }
        }
        return steps.stream()
                .filter(step -> names.isEmpty() || names.stream().anyMatch(name -> isCalled(step, name)))
                .toList();
    }

    private static boolean isCalled(Step step, String name) {
        return step.name().equals(name) || step.section().label().equals(name);
    }
}
