package io.lograft.torture.release;

import io.lograft.base.Version;
import io.lograft.bench.results.ResultsFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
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
        description = "Run the gate of a release, or measure its reports. Steps that have passed are skipped.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Every step passed.",
            "1:A step found an anomaly or failed.",
            "2:Usage error, or uncommitted changes.",
            "3:No step failed, but some could not run on this machine."
        })
public final class ReleaseCheckMain implements Callable<Integer> {
    private static final int INTERRUPTED = 130;
    private static final int LANE_PORTS = 1_000;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "SECTION|STEP", arity = "0..*", description = "What to run; see --list. Default: all.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--list", description = "List the steps with their planned minutes and results.")
    private boolean list;

    @Option(names = "--again", description = "Also run steps that have passed.")
    private boolean again;

    @Option(
            names = "--reports",
            description =
                    "Instead of the gate, measure times and run soaks, and save them in " + ResultsFile.PUBLISHED + ".")
    private boolean reports;

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description =
                    "The first port of the scenarios' nodes. Default: 31000. The second lane starts 1,000 higher.")
    private int basePort = 31_000; // The tests of the suites take their ports below it.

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
        String plan = reports ? "reports" : "gate";
        SourceTree tree = new SourceTree(root);
        List<Step> selected = select(new Plan(root, tree::suites).steps(plan));
        Path logs =
                Files.createDirectories(root.resolve("torture/target/release-check/" + plan + "-" + Version.current()));
        PrintWriter out = spec.commandLine().getOut();
        ReleaseCheck check = new ReleaseCheck(tree, new Progress(logs.resolve("progress.json")), again, out);
        if (list) {
            check.list(selected);
            return 0;
        }
        try (FileChannel lock =
                FileChannel.open(logs.resolveSibling("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new IOException("another release check is running in this tree; wait for it to end");
            }
            List<ReleaseCheck.Runner> runners = new ArrayList<>(List.of(runner(root, logs, basePort)));
            if (!reports && selected.size() > 1) {
                // A suite runs Maven, which would rewrite the jars of the nodes that another step has started.
                Path second = logs.resolveSibling("tree");
                tree.copyTo(second);
                runners.add(runner(second, logs, basePort + LANE_PORTS));
            }
            out.println("Each step's output goes to " + logs);
            ResultsFile published = new ResultsFile(root.resolve(ResultsFile.PUBLISHED));
            return check.run(selected, runners, reports ? new PublishedReports(published) : (step, outcome) -> {});
        }
    }

    private static StepRunner runner(Path tree, Path logs, int firstPort) {
        StepRunner runner = new StepRunner(tree, logs, List.of("--base-port", Integer.toString(firstPort)));
        Runtime.getRuntime().addShutdownHook(new Thread(runner::stop, "end-of-step"));
        return runner;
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
        return step.name().equals(name) || step.section().equals(name);
    }
}
