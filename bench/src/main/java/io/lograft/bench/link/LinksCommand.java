package io.lograft.bench.link;

import io.lograft.bench.ReportCommand;
import io.lograft.bench.WorkingDirectory;
import io.lograft.bench.compare.LograftCluster;
import io.lograft.proto.v1.PromoteLinkRequest;
import io.lograft.testkit.Commands;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.kafka.KafkaCluster;
import io.lograft.testkit.kafka.KafkaJava;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench/links}: a link and MirrorMaker 2 copy one topic from Kafka to Lograft in alternating rounds. Also lag and promotion. */
@Command(description = "Compare a cluster link with MirrorMaker 2, and measure its lag and promotion.")
public final class LinksCommand extends ReportCommand {
    private static final List<String> SIDES = List.of("link", "MirrorMaker 2");
    private static final int PARTITIONS = 6;
    private static final int MANY_PARTITIONS = 1_000;
    private static final int RATE = 10_000;
    private static final int LAG_WARM_UP_SECONDS = 140;
    private static final int LAG_SECONDS = 60;

    @Option(names = "--mib", description = "The size of the topic to copy.")
    private int mib = 1_024;

    @Option(names = "--rounds", description = "Measured rounds per side.")
    private int rounds = 3;

    @Option(names = "--warm-up", description = "Rounds per side before measuring.")
    private int warmUp = 3;

    @Option(
            names = "--source-dir",
            description =
                    "As --directory, for Kafka, on another disk or in memory: its writeback would stall the target's syncs. Needs 10 GiB.")
    private Path sourceDirectory = Path.of("/dev/shm/lograft-bench-links");

    private record Round(double mibPerSecond, double cpuSecondsPerGib) {}

    @Override
    protected int run(Path work) throws Exception {
        try (WorkingDirectory sourceWork = WorkingDirectory.make(sourceDirectory);
                LograftCluster lograft = LograftCluster.withHeap(
                        KafkaJava.HEAP_LIMIT, work.resolve("lograft"), distribution(), null, Map.of());
                LocalCluster kafka =
                        KafkaCluster.start(sourceWork.path().resolve("kafka"), 3, kafkaAsShipped(), Map.of())) {
            try (LinkedClusters clusters = new LinkedClusters(kafka, lograft)) {
                try (MirrorMaker mirrorMaker =
                        new MirrorMaker(work.resolve("worker.log"), distribution(), lograft.bootstrapServers())) {
                    compare(clusters, mirrorMaker);
                }
                lag(clusters);
                promotion(clusters);
            }
        }
        results.save("links");
        return 0;
    }

    private void compare(LinkedClusters clusters, MirrorMaker mirrorMaker) throws Exception {
        clusters.fill("bulk", PARTITIONS, mib * 1_024);
        for (int round = 1; round <= warmUp + rounds; round++) {
            for (int side : List.of(round % 2, 1 - round % 2)) {
                // One side must not pay for the other's dirty pages.
                Commands.sync();
                Round result = side == 0
                        ? byLink(clusters, mirrorMaker)
                        : byMirrorMaker(clusters, mirrorMaker, "round" + round);
                if (round > warmUp) {
                    results.add(SIDES.get(side) + ": MiB/s", result.mibPerSecond());
                    results.add(SIDES.get(side) + ": CPU s/GiB", result.cpuSecondsPerGib());
                }
                print(
                        "%-7s %-13s %6.1f MiB/s, %5.1f CPU s per GiB",
                        round <= warmUp ? "warm-up" : "round " + (round - warmUp),
                        SIDES.get(side),
                        result.mibPerSecond(),
                        result.cpuSecondsPerGib());
            }
        }
    }

    private Round byLink(LinkedClusters clusters, MirrorMaker idle) throws Exception {
        clusters.link("bulk");
        Round round = measure(clusters, "bulk", idle);
        clusters.unlink("bulk");
        return round;
    }

    private Round byMirrorMaker(LinkedClusters clusters, MirrorMaker mirrorMaker, String alias) throws Exception {
        LinkedClusters.await(() -> mirrorMaker.start(
                alias, "bulk", clusters.kafka.bootstrapServers(), clusters.lograft.bootstrapServers()));
        Round round = measure(clusters, alias + ".bulk", mirrorMaker);
        LinkedClusters.await(() -> mirrorMaker.stop(alias));
        clusters.target.deleteTopics(List.of(alias + ".bulk")).all().get();
        return round;
    }

    /** From the first records at the target to the last. */
    private Round measure(LinkedClusters clusters, String copy, MirrorMaker mirrorMaker) throws Exception {
        LinkedClusters.await(() -> clusters.copied(copy, PARTITIONS) > 0);
        double leftMib = mib - clusters.copied(copy, PARTITIONS) / 1_024.0;
        long startedNs = System.nanoTime();
        double cpuBefore = clusters.cpuSeconds(mirrorMaker.process());
        LinkedClusters.await(() -> clusters.copied(copy, PARTITIONS) >= mib * 1_024L);
        return new Round(
                leftMib * 1e9 / (System.nanoTime() - startedNs),
                (clusters.cpuSeconds(mirrorMaker.process()) - cpuBefore) * 1_024 / leftMib);
    }

    /** From the source's acknowledgement to a consumer of the copy.  */
    private void lag(LinkedClusters clusters) throws Exception {
        int records = (LAG_WARM_UP_SECONDS + LAG_SECONDS) * RATE;
        clusters.fill("paced", PARTITIONS, 0);
        clusters.link("paced");
        LinkedClusters.await(() -> clusters.target.listTopics().names().get().contains("paced"));
        AtomicLongArray acknowledgedNs = new AtomicLongArray(records);
        CompletableFuture<long[]> arrivals = CompletableFuture.supplyAsync(() -> arrivals(clusters, records));
        try (var producer = clusters.producer(16_384)) {
            long dueNs = System.nanoTime();
            for (int number = 0; number < records; number++) {
                // What a cold source could not take in time is not made up for later.
                dueNs = Math.max(dueNs + 1_000_000_000L / RATE, System.nanoTime() - TimeUnit.SECONDS.toNanos(1));
                LockSupport.parkNanos(number % 10 == 0 ? dueNs - System.nanoTime() : 0);
                int own = number;
                var unused = producer.send(
                        clusters.record("paced", PARTITIONS, number),
                        (stored, failure) -> acknowledgedNs.set(own, System.nanoTime()));
            }
        }
        long[] arrivedNs = arrivals.get(5, TimeUnit.MINUTES);
        double[] millis = IntStream.range(LAG_WARM_UP_SECONDS * RATE, records)
                .mapToDouble(number -> (arrivedNs[number] - acknowledgedNs.get(number)) / 1e6)
                .sorted()
                .toArray();
        long measuredNs = acknowledgedNs.get(records - 1) - acknowledgedNs.get(LAG_WARM_UP_SECONDS * RATE);
        print(
                "lag at %,.0f records/s: p50 %.1f ms, p99 %.1f ms, worst %.1f ms",
                millis.length * 1e9 / measuredNs,
                millis[millis.length / 2],
                millis[millis.length / 100 * 99],
                millis[millis.length - 1]);
        results.add("lag: p50 ms", millis[millis.length / 2]);
        results.add("lag: p99 ms", millis[millis.length / 100 * 99]);
        clusters.unlink("paced");
    }

    private static long[] arrivals(LinkedClusters clusters, int records) {
        long[] arrivedNs = new long[records];
        try (var consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", clusters.lograft.bootstrapServers(), "auto.offset.reset", "earliest"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(index -> new TopicPartition("paced", index))
                    .toList());
            for (int seen = 0; seen < records; ) {
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofSeconds(1))) {
                    arrivedNs[ByteBuffer.wrap(record.key()).getInt()] = System.nanoTime();
                    seen++;
                }
            }
        }
        return arrivedNs;
    }

    private void promotion(LinkedClusters clusters) throws Exception {
        clusters.fill("wide", MANY_PARTITIONS, MANY_PARTITIONS);
        clusters.link("wide");
        LinkedClusters.await(() -> clusters.copied("wide", MANY_PARTITIONS) == MANY_PARTITIONS);
        long startedNs = System.nanoTime();
        clusters.links()
                .promote(PromoteLinkRequest.newBuilder().setName("wide").build())
                .join();
        double seconds = (System.nanoTime() - startedNs) / 1e9;
        results.add("promotion, s", seconds);
        print("promotion of %,d partitions: %.1f s", MANY_PARTITIONS, seconds);
    }
}
