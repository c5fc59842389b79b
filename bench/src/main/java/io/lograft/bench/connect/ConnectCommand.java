package io.lograft.bench.connect;

import io.lograft.bench.ReportCommand;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.testkit.Commands;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.kafka.KafkaCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench/connect}: alternating rounds with equal worker settings. */
@Command(description = "Compare a file pipeline on Lograft and on Kafka.")
public final class ConnectCommand extends ReportCommand {

    @Option(names = "--file", description = "The lines to copy.")
    private Path file = Path.of("testdata/flights.jsonl");

    @Option(names = "--copies", description = "Copies of the file per round.")
    private int copies = 25;

    @Option(names = "--rounds", description = "Measured rounds per system.")
    private int rounds = 7;

    @Option(names = "--warm-up", description = "Seconds of load per system before measuring.")
    private int warmUpSeconds = 60;

    @Option(names = "--set", description = "A property for both workers.")
    private Map<String, String> settings = new TreeMap<>();

    @Override
    protected int run(Path work) throws Exception {
        try (LograftCluster lograft = new LograftCluster(work.resolve("lograft"), distribution());
                LocalCluster kafka = KafkaCluster.start(work.resolve("kafka"), 3, kafkaAsShipped(), Map.of())) {
            try (FilePipeline ours = new FilePipeline(
                            work.resolve("on-lograft"), distribution(), lograft.bootstrapServers(), settings);
                    FilePipeline theirs = new FilePipeline(
                            work.resolve("on-kafka"), distribution(), kafka.bootstrapServers(), settings)) {
                ours.start(lograft.bootstrapServers());
                theirs.start(kafka.bootstrapServers());
                compare(List.of(ours, theirs));
            }
        }
        results.save(
                "disabled".equals(settings.get("exactly.once.source.support")) ? "connect-at-least-once" : "connect");
        return 0;
    }

    private void compare(List<FilePipeline> pipelines) throws Exception {
        byte[] lines = Files.readAllBytes(file);
        double recordsPerByte = (double) Files.readAllLines(file).size() / lines.length;
        for (FilePipeline pipeline : pipelines) {
            long startedNs = System.nanoTime();
            do {
                pipeline.copy(lines, copies);
            } while (System.nanoTime() - startedNs < TimeUnit.SECONDS.toNanos(warmUpSeconds));
        }
        double[][] rates = new double[2][rounds];
        for (int round = 0; round < rounds; round++) {
            for (int side : List.of(round % 2, 1 - round % 2)) {
                // One system must not pay for the other's dirty pages.
                Commands.sync();
                rates[side][round] = pipelines.get(side).copy(lines, copies) * recordsPerByte;
            }
            results.add("lograft: records/s", rates[0][round]);
            results.add("kafka: records/s", rates[1][round]);
            printRates("round " + (round + 1), rates[0][round], rates[1][round]);
        }
        for (FilePipeline pipeline : pipelines) {
            pipeline.verify();
        }
        printRates("median", median(rates[0]), median(rates[1]));
    }

    private static double median(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static void printRates(String label, double lograft, double kafka) {
        System.out.printf(
                Locale.ROOT,
                "%-8s  Lograft %,8.0f  Kafka %,8.0f records/s  ratio %.2f%n",
                label,
                lograft,
                kafka,
                lograft / kafka);
    }
}
