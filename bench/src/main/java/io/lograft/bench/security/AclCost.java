package io.lograft.bench.security;

import io.lograft.base.real.SystemClock;
import io.lograft.bench.WorkingDirectory;
import io.lograft.bench.tls.ClientAccess;
import io.lograft.cli.load.Amount;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.LocalNodes;
import io.lograft.cli.load.RandomPayload;
import io.lograft.cli.load.SendLoop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** One producer on one warm cluster, in pairs of rounds with and without {@link ManyAcls}. */
@Command(name = "acls", description = "Compare produce throughput with and without 10,000 further ACLs.")
final class AclCost implements Callable<Integer> {
    private static final String USER = "load";
    private static final String TOPIC = "orders-europe";
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 100;

    /** Small, so that there are many requests to authorize. */
    private static final int BATCH_BYTES = 2_048;

    /** Unmeasured load before each round, in which the nodes apply the change of ACLs. */
    private static final long LEAD_IN_MS = 1_000;

    @Option(names = "--client", description = "The Java client: ${COMPLETION-CANDIDATES}.")
    private JavaClient.Kind client = JavaClient.Kind.lograft;

    @Option(names = "--pairs", description = "Measured pairs of rounds.")
    private int pairs = 20;

    @Option(names = "--warm-up", description = "Pairs of rounds before measuring.")
    private int warmUp = 10;

    @Option(names = "--seconds", description = "Seconds per round.")
    private int seconds = 2;

    @Option(names = "--directory", description = "A directory to create and delete.")
    private Path directory = Path.of("/var/tmp/lograft-acls");

    private final RandomPayload payload = new RandomPayload(RECORD_BYTES, 17);

    private record Round(double recordsPerSecond, double nodeCpuPerGib) {}

    private record Pair(Round few, Round many) {}

    @Override
    public Integer call() throws Exception {
        if (pairs < 2 || seconds < 1) {
            System.err.println("a spread needs --pairs of at least 2 and --seconds of at least 1");
            return 2;
        }
        List<Pair> measured;
        try (WorkingDirectory work = WorkingDirectory.make(directory);
                SecureCluster cluster = new SecureCluster(work.path())) {
            ClientAccess access = cluster.admit(USER, TOPIC);
            cluster.createTopic(TOPIC, PARTITIONS);
            try (JavaClient java = new JavaClient(client, access);
                    LoadProducer producer = java.producer(TOPIC, PARTITIONS, BATCH_BYTES)) {
                measured = measure(cluster, new SendLoop(producer, new SystemClock(), SendLoop.UNLIMITED));
            }
        }
        System.out.println(
                "| client " + client + " | 2 ACLs | 10,002 ACLs | change within a pair: mean, standard error |");
        System.out.println("|---|---|---|---|");
        print("records/s", "%,.0f", measured, Round::recordsPerSecond);
        print("node CPU s/GiB", "%.1f", measured, Round::nodeCpuPerGib);
        return 0;
    }

    private List<Pair> measure(SecureCluster cluster, SendLoop sends) {
        ManyAcls acls = new ManyAcls(cluster.admin().security(), USER, TOPIC);
        LocalNodes nodes = new LocalNodes(cluster.nodes().processes());
        List<Pair> measured = new ArrayList<>();
        for (int i = -warmUp; i < pairs; i++) {
            // The order alternates, so that a drift of the machine and the changes themselves affect both sides
            // equally.
            boolean manyFirst = i % 2 == 0;
            acls.setPresent(manyFirst);
            Round first = round(sends, nodes);
            acls.setPresent(!manyFirst);
            Round second = round(sends, nodes);
            Pair pair = manyFirst ? new Pair(second, first) : new Pair(first, second);
            System.err.printf(
                    Locale.ROOT,
                    "%s: %,.0f records/s with few ACLs, %,.0f with many%n",
                    i < 0 ? "warm-up" : "pair " + (i + 1),
                    pair.few().recordsPerSecond(),
                    pair.many().recordsPerSecond());
            if (i >= 0) {
                measured.add(pair);
            }
        }
        return measured;
    }

    private Round round(SendLoop sends, LocalNodes nodes) {
        sends.send(payload, Amount.ofMs(LEAD_IN_MS));
        double cpuBefore = nodes.cpuSeconds();
        LoadFigures figures = sends.send(payload, Amount.ofMs(seconds * 1_000L));
        if (sends.failed() > 0) {
            throw new IllegalStateException(sends.failed() + " sends failed", sends.firstFailure());
        }
        return new Round(figures.recordsPerSecond(), (nodes.cpuSeconds() - cpuBefore) / figures.gib());
    }

    /** The mean is that of the ratios' logarithms: a mean of ratios would turn noise into a gain. */
    private static void print(String title, String format, List<Pair> pairs, ToDoubleFunction<Round> figure) {
        double[] changes = pairs.stream()
                .mapToDouble(pair -> Math.log(figure.applyAsDouble(pair.many()) / figure.applyAsDouble(pair.few())))
                .toArray();
        double mean = Arrays.stream(changes).sum() / changes.length;
        double variance =
                Arrays.stream(changes).map(change -> Math.pow(change - mean, 2)).sum() / (changes.length - 1);
        System.out.printf(
                Locale.ROOT,
                "| %s | %s | %s | %+.1f%% ± %.1f%% |%n",
                title,
                spread(format, pairs.stream().map(Pair::few).toList(), figure),
                spread(format, pairs.stream().map(Pair::many).toList(), figure),
                100 * Math.expm1(mean),
                100 * Math.sqrt(variance / changes.length));
    }

    /** The median and the range. */
    private static String spread(String format, List<Round> rounds, ToDoubleFunction<Round> figure) {
        double[] sorted = rounds.stream().mapToDouble(figure).sorted().toArray();
        double median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        return String.format(
                Locale.ROOT,
                format + " (" + format + " to " + format + ")",
                median,
                sorted[0],
                sorted[sorted.length - 1]);
    }
}
