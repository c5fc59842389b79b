package io.lograft.bench.key;

import com.google.protobuf.ByteString;
import io.lograft.bench.ReportCommand;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.client.LograftClient;
import io.lograft.client.NewTopic;
import io.lograft.client.Producer;
import io.lograft.client.ProducerConfig;
import io.lograft.client.ProducerRecord;
import io.lograft.proto.v1.ReadKeyRequest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Reads random keys of a small and a large topic, each with one partition, on one cluster. */
@Command(
        name = "read",
        description = "Compare the latency of ReadKey, and the nodes' heap, with few and with many keys.")
public final class ReadLatency extends ReportCommand {
    private static final int READS_PER_SLICE = 100;
    private static final int VALUE_BYTES = 20;
    private static final int INDEXING_MS = 600_000;

    @Option(names = "--few", description = "The keys of the small topic.")
    private int few = 100_000;

    @Option(names = "--many", description = "The keys of the large topic.")
    private int many = 10_000_000;

    @Option(names = "--rounds", description = "Measured slices of each topic, after as many for the warm-up.")
    private int rounds = 30;

    private final SplittableRandom random = new SplittableRandom(1);

    @Override
    protected int run(Path work) throws Exception {
        require(few >= 1 && many > few && rounds >= 2, "--many must exceed --few, and --rounds must be at least 2");
        try (LograftCluster cluster =
                        LograftCluster.withHeap("-Xmx1g", work.resolve("lograft"), distribution(), null, Map.of());
                LograftClient client = cluster.admin().connect()) {
            List<DoubleSupplier> sides = new ArrayList<>();
            for (int keys : List.of(few, many)) {
                fill(client, keys);
                sides.add(() -> slice(client, keys));
                double heapMib = cluster.liveHeapBytes() / 3.0 / (1 << 20);
                results.add(keys + " keys: live heap, MiB", heapMib);
                System.out.printf(Locale.ROOT, "%,d keys: %.0f MiB of live heap on each node%n", keys, heapMib);
            }
            var unused = Slices.run(sides, rounds);
            double[][] times = Slices.run(sides, rounds);
            results.add(few + " keys: ms", Slices.mean(times[0]));
            results.add(many + " keys: ms", Slices.mean(times[1]));
            System.out.printf(
                    Locale.ROOT,
                    "ReadKey: %.2f ms and %.2f ms, ratio %s%n",
                    Slices.mean(times[0]),
                    Slices.mean(times[1]),
                    Slices.ratio(times[1], times[0]));
        }
        results.save("keys-read");
        return 0;
    }

    /** Batches have Kafka's default size in both topics, because a search reads a whole batch. */
    private static void fill(LograftClient client, int keys) {
        client.admin()
                .createTopic(new NewTopic(topic(keys), 1, 3, Map.of("key.index.enable", "true")))
                .join();
        byte[] value = new byte[VALUE_BYTES];
        try (Producer producer = client.producer(ProducerConfig.defaults().with(ProducerConfig.BATCH_SIZE, 16 << 10))) {
            for (int key = 0; key < keys; key++) {
                var unused = producer.send(new ProducerRecord(topic(keys), key(key).toByteArray(), value));
            }
            producer.flush();
        }
        read(client, keys, keys - 1);
    }

    /** The mean time of a read, in ms. */
    private double slice(LograftClient client, int keys) {
        long beganNs = System.nanoTime();
        for (int i = 0; i < READS_PER_SLICE; i++) {
            read(client, keys, random.nextInt(keys));
        }
        return (System.nanoTime() - beganNs) / 1e6 / READS_PER_SLICE;
    }

    private static void read(LograftClient client, int keys, int key) {
        ReadKeyRequest request = ReadKeyRequest.newBuilder()
                .setTopic(topic(keys))
                .setKey(key(key))
                .setTimeoutMs(INDEXING_MS)
                .build();
        int found = client.messaging().readKey(request).join().getRecordsCount();
        if (found != 1) {
            throw new IllegalStateException("key " + key + " of " + topic(keys) + " has " + found + " records");
        }
    }

    private static String topic(int keys) {
        return "keys-" + keys;
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("account-" + number);
    }
}
