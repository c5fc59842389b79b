package io.lograft.torture;

import io.lograft.base.Clock;
import io.lograft.base.real.SystemClock;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.torture.cluster.Release;
import io.lograft.torture.cluster.UnsupportedMachineException;
import io.lograft.torture.history.Checker;
import io.lograft.torture.history.Verdict;
import io.lograft.torture.kafka.KafkaClientOnLograft;
import io.lograft.torture.kafka.KafkaUnderTest;
import io.lograft.torture.load.LoadShape;
import io.lograft.torture.scenario.Scenarios;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.BrokerUnderTest;
import io.lograft.torture.scenario.harness.LograftUnderTest;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.ReportPrinter;
import io.lograft.torture.scenario.harness.Runner;
import io.lograft.torture.scenario.harness.Scenario;
import io.lograft.torture.scenario.harness.Settings;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command behind {@code torture/run}. */
@Command(
        name = "torture/run",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Run fault scenarios against three real nodes and check the client history.",
        footer = {"", "Exit codes: 0 passed, 1 violation, 2 usage error, 3 this machine cannot run the scenario."})
public final class TortureMain implements Callable<Integer> {
    private enum Output {
        table,
        json
    }

    private enum Product {
        lograft,
        kafka
    }

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "SCENARIO",
            arity = "0..*",
            description = "Scenario names or fault matrix rows; see --list.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--list", description = "List the scenarios; * marks those that support other brokers.")
    private boolean list;

    @Option(
            names = "--check",
            paramLabel = "FILE",
            description = "Check a recorded history without running a scenario.")
    private Path history;

    @Option(
            names = {"--kills", "--rounds"},
            paramLabel = "N",
            description = "Rounds of the fault; each scenario has its own default.")
    private int kills;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "Duration of client-soak and everything (default 60), and of throttled (default 10).")
    private int minutes;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Records per second. Default: 2000, or 200 for the scenario everything.")
    private Integer rate;

    @Option(
            names = "--partitions",
            paramLabel = "N",
            defaultValue = "6",
            description = "Number of partitions. Default: ${DEFAULT-VALUE}.")
    private int partitions;

    @Option(
            names = "--record-bytes",
            paramLabel = "N",
            defaultValue = "100",
            description = "Record size. Default: ${DEFAULT-VALUE}.")
    private int recordBytes;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "Seconds of load before the first fault. Default: 10, unless the scenario sets its own.")
    private Integer warmUpSeconds;

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description = "First port; node i uses ten from PORT + 10 (i - 1). Default: the first free ones.")
    private int basePort;

    @Option(
            names = "--distribution",
            paramLabel = "DIR",
            defaultValue = "${sys:lograft.distribution}",
            description = "The unpacked distribution to test.")
    private Path distribution;

    @Option(
            names = "--broker",
            paramLabel = "lograft|kafka",
            defaultValue = "lograft",
            description = "The broker to test. Default: ${DEFAULT-VALUE}. The script downloads Apache Kafka if needed.")
    private Product product;

    @Option(
            names = "--client",
            paramLabel = "lograft|kafka",
            defaultValue = "lograft",
            description = "The Java client that loads Lograft's nodes. Default: ${DEFAULT-VALUE}.")
    private Product client;

    @Option(
            names = "--secure",
            description =
                    "Use TLS on all ports and ACLs. The load logs in with a password and has only the rights it needs.")
    private boolean secure;

    @Option(names = "--racks", description = "Put each node in its own rack, and let consumers read from followers.")
    private boolean racks;

    @Option(
            names = "--node-option",
            paramLabel = "NAME=VALUE",
            description = "Override an option on every node. May be repeated.")
    private Map<String, String> nodeOptions = Map.of();

    @Option(
            names = "--old",
            paramLabel = "DIR|COMMIT",
            description =
                    "The release that rolling-upgrade starts from: an unpacked distribution, or a git commit to build.")
    private Path older;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            defaultValue = "${sys:java.io.tmpdir}/lograft-torture",
            description = "Working directory. Default: ${DEFAULT-VALUE}.")
    private Path directory;

    @Option(names = "--keep", description = "Keep the files of successful runs too.")
    private boolean keep;

    @Option(names = "--output", paramLabel = "table|json", defaultValue = "table", description = "Report format.")
    private Output output;

    public static void main(String[] args) {
        System.exit(new CommandLine(new TortureMain()).execute(args));
    }

    @Override
    public Integer call() throws IOException {
        PrintStream out = System.out;
        if (list) {
            Scenarios.ALL.forEach(scenario -> out.printf(
                    "%-4s%s %-20s %s%n",
                    scenario.row().orElse(""),
                    scenario.breaksAnyBroker() ? "*" : " ",
                    scenario.name(),
                    scenario.summary()));
            return 0;
        }
        if (history != null) {
            return judge(out);
        }
        List<Report> reports;
        try {
            reports = run(scenarios());
        } catch (UnsupportedMachineException unsupported) {
            System.err.println("torture: " + unsupported.getMessage().strip().replace('\n', ' '));
            return 3;
        }
        if (output == Output.json) {
            ReportPrinter.json(reports, out);
        } else {
            reports.forEach(report -> ReportPrinter.table(report, out));
        }
        return reports.stream().allMatch(Report::passed) ? 0 : 1;
    }

    private int judge(PrintStream out) throws IOException {
        Verdict verdict = Checker.check(history);
        out.println(verdict);
        verdict.examples().forEach(out::println);
        return verdict.isClean() ? 0 : 1;
    }

    private List<Report> run(List<Scenario> scenarios) throws IOException {
        Clock clock = new SystemClock();
        List<Report> reports = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            Runner runner =
                    new Runner(settings(scenario), broker(), clock, line -> System.err.println("torture: " + line));
            reports.add(runner.run(scenario));
        }
        return reports;
    }

    private Settings settings(Scenario scenario) throws IOException {
        return new Settings(
                command(distribution),
                older(),
                directory.toAbsolutePath(),
                basePort > 0 ? basePort : Settings.freeBasePort(),
                new LoadShape(partitions, rate == null ? scenario.rate() : rate, recordBytes),
                kills,
                minutes,
                warmUpSeconds == null ? Settings.USUAL_WARM_UP : warmUpSeconds * 1_000L,
                keep,
                secure,
                racks);
    }

    private BrokerUnderTest broker() {
        return switch (product) {
            case lograft ->
                client == Product.kafka
                        ? new KafkaClientOnLograft(new LograftUnderTest(nodeOptions))
                        : new LograftUnderTest(nodeOptions);
            case kafka -> new KafkaUnderTest(Path.of(System.getProperty("lograft.kafka")), nodeOptions);
        };
    }

    private List<Scenario> scenarios() {
        if (names.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "name at least one scenario; --list shows them");
        }
        List<Scenario> scenarios =
                names.stream().flatMap(name -> named(name).stream()).toList();
        if (older == null && scenarios.stream().anyMatch(Scenario::needsOlderRelease)) {
            throw new ParameterException(
                    spec.commandLine(), "an upgrade from which release? Name a distribution or a commit: --old HEAD~1");
        }
        if (secure) {
            scenarios.forEach(this::requireSecureForm);
        }
        if (racks) {
            scenarios.forEach(this::requireRackForm);
        }
        return scenarios;
    }

    private void requireRackForm(Scenario scenario) {
        if (product == Product.kafka || !(scenario instanceof BenchScenario)) {
            String obstacle = product == Product.kafka ? "Kafka's nodes have no racks" : "it has its own consumers";
            throw new ParameterException(
                    spec.commandLine(),
                    "'" + scenario.name() + "' cannot run with --racks: " + obstacle + "; omit the option");
        }
    }

    private void requireSecureForm(Scenario scenario) {
        String obstacle =
                product == Product.kafka ? "Kafka's nodes are set up in plaintext" : scenario.obstacleToSecure();
        if (!obstacle.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "'" + scenario.name() + "' cannot run with --secure: " + obstacle + "; omit the option");
        }
    }

    private List<Scenario> named(String name) {
        List<Scenario> found = Scenarios.find(name);
        if (found.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "no scenario is called '" + name + "'; --list shows them");
        }
        if (product == Product.lograft) {
            return found;
        }
        List<Scenario> possible = Scenarios.findForAnyBroker(name);
        if (possible.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "'" + name + "' can be done to Lograft only, not to " + product);
        }
        return possible;
    }

    private Optional<Release> older() {
        if (older == null) {
            return Optional.empty();
        }
        command(older);
        return Optional.of(new Release(older.toAbsolutePath()));
    }

    private NodeCommand command(Path home) {
        try {
            return NodeCommand.ofDistribution(home.toAbsolutePath());
        } catch (IllegalArgumentException absent) {
            throw new ParameterException(spec.commandLine(), absent.getMessage(), absent);
        }
    }
}
