package io.lograft.bench.schema;

import io.lograft.base.real.SystemClock;
import io.lograft.bench.ReportCommand;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.cli.load.Amount;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.load.LoadProducer;
import io.lograft.cli.load.LograftLoadProducer;
import io.lograft.cli.load.SendLoop;
import io.lograft.client.Admin;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.proto.v1.Schema;
import io.lograft.schema.PlainJson;
import io.lograft.schema.Resolved;
import io.lograft.schema.SchemaJson;
import io.lograft.schema.model.RecordType;
import io.lograft.serde.SchemaRegistry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Sends the same records to three topics of one cluster, in alternating short slices, so that the machine's changes of speed affect all. */
@Command(
        name = "validation",
        description = "Compare produce throughput without validation, with that of IDs, and with that of contents.")
public final class ValidationCost extends ReportCommand {
    private static final List<String> LEVELS = List.of("none", "id", "content");
    private static final int PARTITIONS = 6;
    private static final int DISTINCT_RECORDS = 1_024;
    private static final long SLICE_MS = 200;

    @Option(names = "--types", split = ",", description = "Schema languages: avro, protobuf, json.")
    private List<String> types = List.of("avro", "protobuf", "json");

    @Option(names = "--record-bytes", description = "The approximate size of a record's values.")
    private int recordBytes = 1_024;

    @Option(names = "--blocks", description = "Measured blocks.")
    private int blocks = 6;

    @Option(names = "--warm-up", description = "Blocks before measuring.")
    private int warmUp = 3;

    @Option(names = "--seconds", description = "Seconds of load in each block.")
    private int seconds = 6;

    @Override
    protected int run(Path work) throws Exception {
        require(blocks >= 2 && seconds >= 1, "a spread needs --blocks of at least 2 and --seconds of at least 1");
        try (LograftCluster cluster = new LograftCluster(work.resolve("lograft"), distribution());
                LograftClient client = cluster.admin().connect()) {
            System.out.println("| type | records/s without validation | IDs | contents |\n|---|---|---|---|");
            types.forEach(type -> measure(client, type));
        }
        results.save("schema-validation");
        return 0;
    }

    private void measure(LograftClient client, String type) {
        List<Side> sides =
                LEVELS.stream().map(level -> new Side(client, type, level)).toList();
        List<double[]> rates = new ArrayList<>();
        for (int block = -warmUp; block < blocks; block++) {
            List<Side> order = new ArrayList<>(sides);
            for (long startedNs = System.nanoTime();
                    System.nanoTime() - startedNs < TimeUnit.SECONDS.toNanos(seconds); ) {
                // A slice leaves work behind, so each follows each of the others equally often.
                Collections.swap(order, 1, 2);
                order.forEach(Side::slice);
            }
            double[] measured = sides.stream().mapToDouble(Side::takeRate).toArray();
            System.err.printf(
                    Locale.ROOT,
                    "%s, block %d: %,.0f %,.0f %,.0f%n",
                    type,
                    block,
                    measured[0],
                    measured[1],
                    measured[2]);
            if (block >= 0) {
                rates.add(measured);
            }
        }
        System.out.printf(
                Locale.ROOT,
                "| %s | %,.0f | %s | %s |%n",
                type,
                rates.stream().mapToDouble(block -> block[0]).sum() / blocks,
                change(type, rates, 1),
                change(type, rates, 2));
        sides.forEach(Side::close);
    }

    /** The mean of the ratios' logarithms, and its standard error. */
    private String change(String type, List<double[]> rates, int level) {
        double[] changes = rates.stream()
                .mapToDouble(block -> Math.log(block[level] / block[0]))
                .toArray();
        double mean = Arrays.stream(changes).sum() / blocks;
        double variance =
                Arrays.stream(changes).map(change -> Math.pow(change - mean, 2)).sum() / (blocks - 1);
        String subject = type + ", " + LEVELS.get(level);
        results.add(subject + ": change, %", 100 * Math.expm1(mean));
        results.add(subject + ": standard error, %", 100 * Math.sqrt(variance / blocks));
        return String.format(
                Locale.ROOT, "%+.1f%% ± %.1f%%", 100 * Math.expm1(mean), 100 * Math.sqrt(variance / blocks));
    }

    /** A topic and its producer. */
    private final class Side {
        private final Admin admin;
        private final String topic;
        private final LoadProducer producer;
        private final SendLoop sends;
        private final List<byte[]> values;
        private int next;
        private long records;
        private long nanos;

        Side(LograftClient client, String type, String level) {
            admin = client.admin();
            topic = type + "-" + level;
            admin.createTopic(new NewTopic(topic, PARTITIONS, 3, Map.of("value.schema.validation", level)))
                    .join();
            SchemaRegistry registry = SchemaRegistry.of(admin);
            Schema schema = Orders.schema(SchemaJson.type(type), "Order");
            int id = registry.register(topic + "-value", schema);
            RecordType written = Resolved.of(schema, registry).parsed().recordType(List.of());
            Random random = new Random(1);
            values = Stream.generate(() -> PlainJson.write(id, written, Orders.record(random, recordBytes)))
                    .limit(DISTINCT_RECORDS)
                    .toList();
            producer = new LograftLoadProducer(client.producer(), topic, PARTITIONS);
            sends = new SendLoop(producer, new SystemClock(), SendLoop.UNLIMITED);
        }

        void slice() {
            LoadFigures measurements =
                    sends.send(dueNs -> values.get(Math.floorMod(next++, DISTINCT_RECORDS)), Amount.ofMs(SLICE_MS));
            if (sends.failed() > 0) {
                throw new IllegalStateException(sends.failed() + " sends failed", sends.firstFailure());
            }
            records += measurements.records();
            nanos += measurements.nanos();
        }

        double takeRate() {
            double perSecond = records * 1e9 / nanos;
            records = 0;
            nanos = 0;
            return perSecond;
        }

        void close() {
            producer.close();
            admin.deleteTopic(topic).join();
        }
    }
}
