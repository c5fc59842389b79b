package io.lograft.bench.tier;

import io.lograft.bench.compare.LograftCluster;
import io.lograft.bench.results.Recording;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The brokers' live heap while the number of remote segments grows. Each is the upload of a few small records, to a directory. */
record HeapGrowth(LograftCluster cluster, Admin admin, Path store) {
    private static final int PARTITIONS = 250;
    private static final Duration ROUND = Duration.ofMillis(250);

    void run(List<Integer> segmentCounts, Recording results) throws Exception {
        admin.createTopics(List.of(new NewTopic("segments", PARTITIONS, (short) 3)
                        .configs(Map.of("remote.storage.enable", "true"))))
                .all()
                .get();
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (int wanted : segmentCounts) {
                for (long missing = wanted - segments(); missing > 0; missing = wanted - segments()) {
                    for (long round = 0; round <= Math.min(100, missing / PARTITIONS); round++) {
                        for (int partition = 0; partition < PARTITIONS; partition++) {
                            var unused = producer.send(new ProducerRecord<>("segments", partition, null, new byte[16]));
                        }
                        producer.flush();
                        LockSupport.parkNanos(ROUND.toNanos());
                    }
                }
                double mib = cluster.liveHeapBytes() / (double) (1 << 20);
                results.add(wanted + " segments: live heap, MiB", mib);
                System.out.println(String.format(
                        Locale.ROOT, "%d remote segments: %.1f MiB of live heap on all brokers", segments(), mib));
            }
        }
    }

    /** The data objects. A page's name has its last offset as its first, and a data object here has more than one record. */
    private long segments() throws IOException {
        long count = 0;
        for (File topic : children(store.resolve("topics").toFile())) {
            for (File partition : children(topic)) {
                count += Stream.of(children(new File(partition, "data")))
                        .map(file -> file.getName().split("-", -1))
                        .filter(name -> name.length == 4 && Long.parseLong(name[1]) - Long.parseLong(name[0]) > 1)
                        .count();
            }
        }
        return count;
    }

    private static File[] children(File directory) {
        return Objects.requireNonNullElse(directory.listFiles(), new File[0]);
    }
}
