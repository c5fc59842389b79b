package io.lograft.bench.security;

import io.lograft.base.real.SystemClock;
import io.lograft.bench.ReportCommand;
import io.lograft.cli.load.Amount;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.RandomPayload;
import io.lograft.cli.load.SendLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Two warm clusters, one of which has {@link ManyAcls}, are loaded in alternating short slices, so that the machine's changes of
 * speed affect both. Halfway through each block the ACLs move to the other cluster, which cancels any difference between them.
 */
@Command(name = "acls", description = "Compare produce throughput with and without 10,000 further ACLs.")
public final class AclCost extends ReportCommand {
    private static final String USER = "load";
    private static final String TOPIC = "orders-europe";
    private static final int PARTITIONS = 6;
    private static final int RECORD_BYTES = 100;

    /** Small, so that there are many requests to authorize. */
    private static final int BATCH_BYTES = 2_048;

    private static final long SLICE_MS = 100;

    /** Unmeasured load on each cluster, in which its nodes apply the change of ACLs. */
    private static final long LEAD_IN_MS = 1_500;

    @Option(names = "--client", description = "The Java client: ${COMPLETION-CANDIDATES}.")
    private JavaClient.Kind client = JavaClient.Kind.lograft;

    @Option(names = "--blocks", description = "Measured blocks.")
    private int blocks = 8;

    @Option(names = "--warm-up", description = "Blocks before measuring.")
    private int warmUp = 4;

    @Option(names = "--seconds", description = "Seconds of measured load in each half of a block.")
    private int seconds = 10;

    private final RandomPayload payload = new RandomPayload(RECORD_BYTES, 17);

    /** Records per second. */
    private record Rates(double few, double many) {}

    @Override
    protected int run(Path work) throws Exception {
        require(blocks >= 2 && seconds >= 1, "a spread needs --blocks of at least 2 and --seconds of at least 1");
        List<Rates> measured = new ArrayList<>();
        try (Side one = new Side(work.resolve("one"));
                Side other = new Side(work.resolve("other"))) {
            for (int i = -warmUp; i < blocks; i++) {
                // Each block starts as the previous one ended, and so needs only one move of the ACLs.
                Rates first = i % 2 == 0 ? measure(one, other) : measure(other, one);
                Rates second = i % 2 == 0 ? measure(other, one) : measure(one, other);
                Rates block = new Rates(Math.sqrt(first.few() * second.few()), Math.sqrt(first.many() * second.many()));
                System.err.printf(
                        Locale.ROOT,
                        "%s: %,.0f records/s with few ACLs, %,.0f with many%n",
                        i < 0 ? "warm-up" : "block " + (i + 1),
                        block.few(),
                        block.many());
                if (i >= 0) {
                    measured.add(block);
                }
            }
        }
        print(measured);
        results.save("acls-" + client);
        return 0;
    }

    private Rates measure(Side few, Side many) {
        few.prepare(false);
        many.prepare(true);
        while (few.nanos + many.nanos < TimeUnit.SECONDS.toNanos(seconds)) {
            List.of(few, many, many, few).forEach(Side::slice);
        }
        return new Rates(few.recordsPerSecond(), many.recordsPerSecond());
    }

    /** The mean is that of the ratios' logarithms: a mean of ratios would turn noise into a gain. */
    private void print(List<Rates> measured) {
        double[] changes = measured.stream()
                .mapToDouble(block -> Math.log(block.many() / block.few()))
                .toArray();
        double mean = Arrays.stream(changes).sum() / changes.length;
        double variance =
                Arrays.stream(changes).map(change -> Math.pow(change - mean, 2)).sum() / (changes.length - 1);
        results.add("change, %", 100 * Math.expm1(mean));
        results.add("standard error, %", 100 * Math.sqrt(variance / changes.length));
        System.out.println(
                "| client " + client + " | 2 ACLs | 10,002 ACLs | change within a block: mean, standard error |");
        System.out.println("|---|---|---|---|");
        System.out.printf(
                Locale.ROOT,
                "| records/s | %s | %s | %+.1f%% ± %.1f%% |%n",
                spread(measured, Rates::few),
                spread(measured, Rates::many),
                100 * Math.expm1(mean),
                100 * Math.sqrt(variance / changes.length));
    }

    /** The median and the range. */
    private static String spread(List<Rates> measured, ToDoubleFunction<Rates> figure) {
        double[] sorted = measured.stream().mapToDouble(figure).sorted().toArray();
        double median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        return String.format(Locale.ROOT, "%,.0f (%,.0f to %,.0f)", median, sorted[0], sorted[sorted.length - 1]);
    }

    /** A cluster and its producer. */
    private final class Side implements AutoCloseable {
        private final SecureCluster cluster;
        private final ManyAcls acls;
        private final JavaClient java;
        private final LoadProducer producer;
        private final SendLoop sends;
        private long records;
        private long nanos;

        Side(Path home) throws IOException {
            cluster = new SecureCluster(Files.createDirectory(home));
            acls = new ManyAcls(cluster.admin().security(), USER, TOPIC);
            java = new JavaClient(client, cluster.admit(USER, TOPIC));
            cluster.createTopic(TOPIC, PARTITIONS);
            producer = java.producer(TOPIC, PARTITIONS, BATCH_BYTES);
            sends = new SendLoop(producer, new SystemClock(), SendLoop.UNLIMITED);
        }

        void prepare(boolean manyAcls) {
            acls.setPresent(manyAcls);
            sends.send(payload, Amount.ofMs(LEAD_IN_MS));
            records = 0;
            nanos = 0;
        }

        void slice() {
            LoadFigures measurements = sends.send(payload, Amount.ofMs(SLICE_MS));
            if (sends.failed() > 0) {
                throw new IllegalStateException(sends.failed() + " sends failed", sends.firstFailure());
            }
            records += measurements.records();
            nanos += measurements.nanos();
        }

        double recordsPerSecond() {
            return (double) records * TimeUnit.SECONDS.toNanos(1) / nanos;
        }

        @Override
        public void close() {
            producer.close();
            java.close();
            cluster.close();
        }
    }
}
