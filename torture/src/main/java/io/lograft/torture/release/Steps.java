package io.lograft.torture.release;

import static java.util.Map.entry;

import io.lograft.torture.release.Step.Kind;
import io.lograft.torture.scenario.Scenarios;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Scenario;
import io.lograft.torture.scenario.operation.RollingRestart;
import io.lograft.torture.sim.Canary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Derives the steps from the scenario table, the released commits, the canary files and the tests tagged "long". */
final class Steps {
    private static final Set<String> SECURE_ROWS = Set.of("M01", "M04", "M10", "M32");
    private static final Set<String> WITH_RACKS = Set.of("killed-leader", "isolated-leader", "transactions");

    private static final Map<String, Section> SECTIONS = Map.of(
            "overload", Section.OVERLOAD,
            "transactions", Section.TRANSACTIONS,
            "rolling-tls", Section.SECURE,
            "certificate-rotation", Section.SECURE);

    /** These scenarios add load of their own. */
    private static final Map<String, String> ARGUMENTS = Map.of(
            "client-soak",
            " --minutes 60 --rate 500",
            "rolling-upgrade-services",
            " --rate 500",
            "group-races",
            " --rounds 6 --rate 1000 --warm-up 3",
            "hostile-members",
            " --rate 500 --warm-up 3",
            "throttled",
            " --rate 1000",
            "queues",
            " --rate 500 --warm-up 3",
            "transactions",
            " --rate 500 --warm-up 3");

    private static final int USUAL_MINUTES = 3;

    private static final Map<String, Integer> MINUTES = Map.ofEntries(
            entry("bounce-storm", 7),
            entry("client-soak", 62),
            entry("clock-jumps", 8),
            entry("damaged-files", 15),
            entry("damaged-majority", 15),
            entry("disk-trouble", 5),
            entry("empty-disk", 8),
            entry("everything", 72),
            entry("exhaustion", 10),
            entry("full-disk", 8),
            entry("kills", 10),
            entry("overload", 6),
            entry("poor-network", 8),
            entry("rolling-restart", 7),
            entry("rolling-upgrade", 7),
            entry("rolling-upgrade-services", 10),
            entry("split-quorum", 5),
            entry("stopped-controller", 8),
            entry("throttled", 12),
            entry("transactions", 5));

    private static final int SEEDS = 1_000;
    private static final int KAFKA_SEEDS = 500;
    private static final int SEEDS_PER_STEP = 250;

    /** How many later seeds are tried when a canary's own seed no longer finds it. */
    private static final int SPARE_SEEDS = 200;

    private final List<Step> steps = new ArrayList<>();

    private Steps() {}

    static List<Step> all(Path root) throws IOException {
        Steps all = new Steps();
        List<String> releases = words(Files.readString(root.resolve(".ci/releases")));
        Scenarios.ALL.forEach(scenario -> all.addScenario(scenario, releases));
        Canary.all(root).forEach(all::addCanary);
        all.addSimulations();
        for (String test : longTests(root)) {
            if (test.equals("ManyClientsIT")) {
                all.addLongTest(test, "-Dlograft.consumers=2000", "-Dtest.jvm.tuning=-XX:+UseParallelGC -Xmx8g");
            } else {
                all.addLongTest(test, test.endsWith("IT") ? "-Dgroups=long" : "-Dtest.tags=long");
            }
        }
        all.steps.add(new Step(
                Section.LONG_TESTS,
                "kubernetes",
                "",
                25,
                Kind.SCRIPT,
                words("deploy/src/test/containers/run kubernetes")));
        for (String jdk : List.of("17", "25")) {
            List<String> command = words("torture/new-user " + jdk);
            all.steps.add(new Step(Section.LONG_TESTS, "new-user." + jdk, "", 22, Kind.SCRIPT, command));
        }
        return all.steps.stream()
                .sorted(Comparator.comparing(Step::section).thenComparing(Step::row))
                .toList();
    }

    private void addScenario(Scenario scenario, List<String> releases) {
        Section section = sectionOf(scenario);
        if (section == Section.UPGRADES) {
            releases.forEach(release -> addRun(section, scenario, "." + release, " --old " + release));
            return;
        }
        addRun(section, scenario, "", "");
        // Only a BenchScenario takes its client from --client.
        if (scenario instanceof BenchScenario && section != Section.DRILLS && section != Section.OTHER) {
            addRun(section == Section.MATRIX ? Section.MATRIX_KAFKA : section, scenario, ".kafka", " --client kafka");
        }
        if (scenario.row().filter(SECURE_ROWS::contains).isPresent()) {
            addRun(Section.SECURE, scenario, ".secure", " --secure --rounds 3");
            addRun(Section.SECURE, scenario, ".secure.kafka", " --secure --rounds 3 --client kafka");
        }
        if (WITH_RACKS.contains(scenario.name())) {
            addRun(Section.RACKS, scenario, ".racks", " --racks");
            addRun(Section.RACKS, scenario, ".racks.kafka", " --racks --client kafka");
        }
    }

    private static Section sectionOf(Scenario scenario) {
        if (scenario.needsOlderRelease()) {
            return Section.UPGRADES;
        }
        if (scenario.row().isPresent()) {
            return Section.MATRIX;
        }
        boolean drill = scenario.getClass().getPackageName().equals(RollingRestart.class.getPackageName());
        return SECTIONS.getOrDefault(scenario.name(), drill ? Section.DRILLS : Section.OTHER);
    }

    private void addRun(Section section, Scenario scenario, String suffix, String options) {
        String name = scenario.name();
        steps.add(new Step(
                section,
                name + suffix,
                scenario.row().orElse(""),
                MINUTES.getOrDefault(name, USUAL_MINUTES),
                Kind.SCENARIO,
                words("torture/run " + name + ARGUMENTS.getOrDefault(name, "") + options)));
    }

    private void addCanary(Canary canary) {
        String name = canary.name();
        if (canary.seed().isPresent()) {
            long seed = canary.seed().getAsLong();
            String command = "torture/sim --canary " + name + " --seeds " + seed + ".." + (seed + SPARE_SEEDS)
                    + " --threads 1 --stop --no-shrink";
            steps.add(new Step(Section.CANARIES, name, "", 0.4, Kind.CANARY_SEED, words(command)));
        } else {
            String command = "torture/maven-test test -pl torture -am -Dtest=CanaryTest#itsNamedTestFindsIt"
                    + " -Dlograft.canary=" + name;
            steps.add(new Step(Section.CANARIES, name, "", 2, Kind.MAVEN_TEST, words(command)));
        }
    }

    private void addSimulations() {
        for (int first = 1; first <= SEEDS; first += SEEDS_PER_STEP) {
            String seeds = first + ".." + (first + SEEDS_PER_STEP - 1);
            addSimulation("seeds." + first, 10, "--seeds " + seeds);
        }
        addSimulation("seeds.transactions", 10, "--transactions --seeds 1.." + SEEDS);
        addSimulation("seeds.twice", 2, "--twice --seeds 1..20");
        for (int first = 1; first <= KAFKA_SEEDS; first += SEEDS_PER_STEP) {
            addSimulation("seeds.kafka." + first, 8, "--kafka --seeds " + first + ".." + (first + SEEDS_PER_STEP - 1));
        }
        addSimulation("seeds.kafka.transactions", 8, "--kafka --transactions --seeds 1.." + SEEDS);
        addSimulation("seeds.kafka.twice", 1, "--kafka --twice --seeds 1..8");
        addSimulation("seeds.links", 8, "--links --seeds 1.." + SEEDS);
        addSimulation("seeds.tiered", 40, "--tiered --seeds 1.." + 5 * SEEDS);
        addSimulation("seeds.queues", 8, "--queues --seeds 1.." + SEEDS);
    }

    private void addSimulation(String name, int minutes, String options) {
        List<String> command = words("torture/sim " + options + " --no-shrink");
        steps.add(new Step(Section.SIMULATION, name, "", minutes, Kind.SIMULATION, command));
    }

    private void addLongTest(String test, String... options) {
        String goal = test.endsWith("IT") ? "verify -Pintegration,long -Dtest=NONE -Dit.test=" : "package -Dtest=";
        List<String> command = new ArrayList<>(words("torture/maven-test " + goal + test));
        command.addAll(List.of(options));
        steps.add(new Step(Section.LONG_TESTS, test, "", USUAL_MINUTES, Kind.MAVEN_TEST, List.copyOf(command)));
    }

    private static List<String> longTests(Path root) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> modules = Files.list(root)) {
            for (Path tests : modules.map(module -> module.resolve("src/test/java"))
                    .filter(Files::isDirectory)
                    .toList()) {
                try (Stream<Path> files = Files.walk(tests)) {
                    for (Path file : files.toList()) {
                        String name = file.getFileName().toString();
                        if (name.endsWith(".java") && Files.readString(file).contains("@Tag(\"long\")")) {
                            names.add(name.replace(".java", ""));
                        }
                    }
                }
            }
        }
        return names.stream().sorted().toList();
    }

    private static List<String> words(String text) {
        return List.of(text.strip().split("\\s+", -1));
    }
}
