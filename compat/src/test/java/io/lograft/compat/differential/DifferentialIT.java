package io.lograft.compat.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.bench.kafka.KafkaCluster;
import io.lograft.bench.kafka.KafkaJava;
import io.lograft.compat.Programs;
import io.lograft.junit.LograftCluster;
import io.lograft.kafka.KafkaFrontEnd;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares Lograft with a real Kafka, request by request. {@code -Dlograft.seed} chooses other operations, {@code -Dlograft.operations}
 * selects one class of them, and {@code -Dlograft.kafka.servers} names a running one-node Kafka with {@code num.partitions=4}.
 */
class DifferentialIT {
    private static final long SEED = Long.getLong("lograft.seed", 1);

    private static List<Operations> areas() {
        List<Operations> areas = new ArrayList<>();
        areas.add(new PartitionOperations());
        areas.add(new TopicOperations());
        areas.add(new ConfigOperations());
        areas.add(new ClusterOperations());
        areas.add(new ClassicGroupOperations());
        areas.add(new ConsumerGroupOperations());
        areas.add(new TransactionOperations());
        areas.add(new SecurityOperations());
        return areas;
    }

    @Test
    void lograftAnswersEveryApiVersionAsKafkaDoes(@TempDir Path directory) throws Exception {
        String running = System.getProperty("lograft.kafka.servers");
        if (running != null) {
            compareWith(running);
            return;
        }
        KafkaJava java = new KafkaJava(
                Programs.kafkaLibraries(), List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        try (KafkaCluster kafka = new KafkaCluster(directory, 1, java, Map.of("num.partitions", "4"))) {
            kafka.start();
            compareWith(kafka.bootstrapServers());
        }
    }

    private static void compareWith(String kafkaServers) throws Exception {
        String only = System.getProperty("lograft.operations", "");
        try (LograftCluster cluster = LograftCluster.start(1, Map.of("num.partitions", "4"));
                Side kafka = new Side(kafkaServers);
                Side lograft = new Side(cluster.bootstrapServers())) {
            Pair pair = new Pair(kafka, lograft, "p" + ProcessHandle.current().pid() + "-");
            for (Operations area : areas()) {
                if (area.getClass().getSimpleName().contains(only)) {
                    area.run(pair, new Random(SEED));
                }
            }
            assertEquals(
                    0,
                    pair.differences.size(),
                    () -> "seed " + SEED + "\n"
                            + pair.differences.stream().limit(20).collect(Collectors.joining("\n")));
            if (only.isEmpty()) {
                assertEquals(
                        List.of(),
                        KafkaFrontEnd.apis().stream()
                                .flatMap(api -> Pair.versions(api).stream().map(version -> api + " " + version))
                                .filter(version -> !pair.exercised.contains(version))
                                .toList(),
                        "versions that were not exercised");
            }
        }
    }
}
