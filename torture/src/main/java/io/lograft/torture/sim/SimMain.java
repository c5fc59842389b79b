package io.lograft.torture.sim;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code torture/sim}. */
@Command(
        name = "torture/sim",
        mixinStandardHelpOptions = true,
        versionProvider = SimMain.Version.class,
        description = "Simulate a cluster deterministically from a seed, inject faults and check invariants after "
                + "every event.",
        exitCodeListHeading = "%nExit codes: ",
        exitCodeOnExecutionException = SimMain.BROKEN,
        exitCodeList = "0 passed, 1 violation, 2 usage error, 3 simulator failure.")
public final class SimMain implements Callable<Integer> {
    static final int BROKEN = 3;

    enum Output {
        text,
        json
    }

    @Option(
            names = "--seeds",
            paramLabel = "A..B",
            defaultValue = "1..20",
            description = "Inclusive range of seeds. Default: ${DEFAULT-VALUE}.")
    private String seeds;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Seeds to run in parallel. Default: the number of cores.")
    private int threads = Runtime.getRuntime().availableProcessors();

    @Option(
            names = "--faults",
            paramLabel = "N",
            split = ",",
            description = "Inject only these faults of the plan, numbered from 1. Requires a single seed.")
    private List<Integer> places;

    @Option(names = "--no-faults", description = "Inject no faults.")
    private boolean noFaults;

    @Option(names = "--twice", description = "Run every seed twice and check that the events are identical.")
    private boolean twice;

    @Option(names = "--no-shrink", description = "Do not minimize the faults of a failing seed.")
    private boolean noShrink;

    @Option(names = "--stop", description = "Stop after the first violation.")
    private boolean stop;

    @Option(names = "--canary", paramLabel = "NAME", description = "Compile this deliberate bug into the nodes.")
    private String canary;

    @Option(names = "--list-canaries", description = "List the available canaries.")
    private boolean listCanaries;

    @Option(
            names = "--find-canaries",
            arity = "0..*",
            paramLabel = "NAME",
            description =
                    "Try up to " + CanarySearch.BUDGET
                            + " seeds for each of these canaries, and exit with 1 if one is not found. Default: all that have no directed test.")
    private List<String> wanted;

    @Option(names = "--trace", description = "Print every event. Requires a single seed.")
    private boolean trace;

    @Option(names = "--output", paramLabel = "text|json", defaultValue = "text", description = "Report format.")
    private Output output;

    @Spec
    private CommandSpec spec;

    private final boolean planted;
    private Simulation simulation;

    private SimMain(boolean planted) {
        this.planted = planted;
    }

    public static void main(String[] args) {
        System.exit(run(args));
    }

    /** Runs the command; its exit code. */
    static int run(String... args) {
        return commandLine(false).execute(args);
    }

    /** Runs on the classes of the calling class loader, and plants nothing: {@code --canary} only selects the workload. */
    public static int runPlanted(String[] args, PrintWriter out, PrintWriter err) {
        return commandLine(true).setOut(out).setErr(err).execute(args);
    }

    private static CommandLine commandLine(boolean planted) {
        CommandLine line = new CommandLine(new SimMain(planted));
        for (Simulation one : Simulation.ALL) {
            if (one.options().size() == 1) {
                line.getCommandSpec()
                        .addOption(OptionSpec.builder(one.options().get(0))
                                .description(one.help())
                                .build());
            }
        }
        return line;
    }

    /** The workload that the options and the canary's name select together. */
    private Simulation selected() {
        Set<String> given = Simulation.ALL.stream()
                .flatMap(one -> one.options().stream())
                .filter(spec.commandLine().getParseResult()::hasMatchedOption)
                .collect(Collectors.toCollection(TreeSet::new));
        if (canary != null) {
            given.addAll(Simulation.ofCanary(canary).options());
        }
        return Simulation.ALL.stream()
                .filter(one -> given.equals(Set.copyOf(one.options())))
                .findFirst()
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(),
                        String.join(" and ", given) + " select different workloads; give one of them"));
    }

    @Override
    public Integer call() throws InterruptedException, IOException {
        if (listCanaries) {
            list(Canary.all(sourceTree()), spec.commandLine().getOut());
            return 0;
        }
        if (threads < 1) {
            throw new ParameterException(spec.commandLine(), "--threads must be 1 or more, was " + threads);
        }
        if (wanted != null) {
            return findCanaries();
        }
        SeedRange range = SeedRange.parse(seeds);
        if (range == null) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--seeds must be A..B with 0 <= A <= B, was '" + seeds + "'; for example 1..100");
        }
        simulation = selected();
        if (places != null && (range.first() != range.last() || !areIn(simulation.plan(range.first())))) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--faults must name places in the plan of a single seed, was " + places + " for " + seeds);
        }
        if (places != null && noFaults) {
            throw new ParameterException(
                    spec.commandLine(), "--faults and --no-faults contradict each other; give one of them");
        }

        if (canary != null && !planted) {
            return new CanaryLoader(new CanaryCompiler(sourceTree()).compile(namedCanary(canary)))
                    .run(
                            spec.commandLine().getParseResult().originalArgs().toArray(String[]::new),
                            spec.commandLine().getOut(),
                            spec.commandLine().getErr());
        }
        long beganNs = System.nanoTime();
        SimReport report = new SimReport();
        runAll(range, report);
        report.elapsedNs(System.nanoTime() - beganNs);
        PrintWriter out = spec.commandLine().getOut();
        if (output == Output.json) {
            report.printJson(out);
        } else {
            report.print(out);
        }
        out.flush();
        return report.violations().isEmpty() ? 0 : 1;
    }

    private int findCanaries() throws IOException, InterruptedException {
        List<Canary> canaries = new ArrayList<>();
        for (String name : wanted) {
            canaries.add(namedCanary(name));
        }
        if (wanted.isEmpty()) {
            Canary.all(sourceTree()).stream()
                    .filter(one -> one.test().isEmpty())
                    .forEach(canaries::add);
        }
        PrintWriter out = spec.commandLine().getOut();
        List<String> missed = new CanarySearch(sourceTree(), CanarySearch.BUDGET, out).missed(canaries, threads);
        out.println(missed.isEmpty() ? "found all " + canaries.size() : "not found: " + String.join(" ", missed));
        out.flush();
        return missed.isEmpty() ? 0 : 1;
    }

    private boolean areIn(List<Fault> plan) {
        return places.stream().allMatch(place -> place >= 1 && place <= plan.size());
    }

    private void list(List<Canary> canaries, PrintWriter out) throws IOException {
        if (output == Output.text) {
            canaries.forEach(one -> out.printf("%-44s %s%n", one.name(), one.description()));
        } else {
            SimReport.printJson(canaries, out);
        }
        out.flush();
    }

    /** {@code torture/sim} names it; tests run in the folder of their module. */
    private static Path sourceTree() {
        return Path.of(System.getProperty("lograft.source", ".."));
    }

    private Canary namedCanary(String name) throws IOException {
        return Canary.all(sourceTree()).stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(), "no canary is called '" + name + "'; --list-canaries names them all"));
    }

    private void runAll(SeedRange range, SimReport report) throws InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<Future<SimReport.Finding>> runs = new ArrayList<>();
            for (long seed = range.first(); seed <= range.last(); seed++) {
                long one = seed;
                runs.add(pool.submit(() -> run(one)));
            }
            for (Future<SimReport.Finding> run : runs) {
                SimReport.Finding finding = run.get();
                report.add(finding);
                if (finding.outcome().violation() != null) {
                    spec.commandLine().getErr().println(SimReport.describe(finding));
                    spec.commandLine().getErr().flush();
                    if (stop) {
                        break;
                    }
                }
            }
        } catch (ExecutionException broken) {
            throw new IllegalStateException("the simulator failed", broken.getCause());
        } finally {
            pool.shutdownNow();
            pool.awaitTermination(1, TimeUnit.MINUTES);
        }
    }

    private SimReport.Finding run(long seed) {
        List<Fault> plan = simulation.plan(seed);
        List<Fault> faults = noFaults ? List.of() : chosen(plan);
        Simulation.Outcome outcome = simulation.run(seed, faults, trace ? System.out::println : null);
        if (twice) {
            Simulation.Outcome again = simulation.run(seed, faults, null);
            if (again.digest() != outcome.digest()) {
                outcome = new Simulation.Outcome(
                        seed,
                        outcome.coverage(),
                        outcome.digest(),
                        new Simulation.Violation(
                                "Determinism",
                                "two runs of seed " + seed + " differ: " + outcome.digest() + " and "
                                        + again.digest()));
            }
        }
        boolean shrinks = outcome.violation() != null
                && !noShrink
                && !outcome.violation().invariant().equals("Determinism");
        List<Fault> fewest = shrinks
                ? Shrinker.shrink(
                        fewer -> simulation.run(seed, fewer, null),
                        faults,
                        outcome.violation().invariant())
                : faults;
        return new SimReport.Finding(outcome, fewest, again(seed, plan, fewest));
    }

    private List<Fault> chosen(List<Fault> plan) {
        return places == null
                ? plan
                : places.stream().map(place -> plan.get(place - 1)).toList();
    }

    /** The options that choose these faults of a plan. */
    static String choosing(List<Fault> faults, List<Fault> plan) {
        if (faults.size() == plan.size()) {
            return "";
        }
        return faults.isEmpty()
                ? " --no-faults"
                : faults.stream()
                        .map(fault -> Integer.toString(plan.indexOf(fault) + 1))
                        .collect(Collectors.joining(",", " --faults ", ""));
    }

    private String again(long seed, List<Fault> plan, List<Fault> faults) {
        return simulation.options().stream().map(option -> option + " ").collect(Collectors.joining())
                + "--seeds " + seed + choosing(faults, plan)
                + (canary == null ? " --trace" : " --canary " + canary + " --trace");
    }

    static final class Version implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"torture/sim " + io.lograft.base.Version.current()};
        }
    }
}
