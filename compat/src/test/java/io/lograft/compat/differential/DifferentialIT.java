package io.lograft.compat.differential;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.lograft.compat.Programs;
import io.lograft.junit.LograftCluster;
import io.lograft.kafka.wire.KafkaApi;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.kafka.KafkaCluster;
import io.lograft.testkit.kafka.KafkaJava;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares Lograft with a real Kafka, request by request. {@code -Dlograft.seed} chooses other operations, {@code -Dlograft.operations}
 * selects one class of them, and {@code -Dlograft.kafka.servers} names a running one-node Kafka with {@code num.partitions=4}.
 */
@Tag("long")
class DifferentialIT {
    private static final long SEED = Long.getLong("lograft.seed", 1);
    private static final Deque<AutoCloseable> OPEN = new ArrayDeque<>();
    private static Pair pair;

    private static List<Operations> areas() {
        List<Operations> areas = new ArrayList<>();
        areas.add(new PartitionOperations());
        areas.add(new TopicOperations());
        areas.add(new ConfigOperations());
        areas.add(new ClusterOperations());
        areas.add(new ClassicGroupOperations());
        areas.add(new ConsumerGroupOperations());
        areas.add(new ShareOperations());
        areas.add(new TransactionOperations());
        areas.add(new SecurityOperations());
        return areas;
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        String kafkaServers = System.getProperty("lograft.kafka.servers");
        if (kafkaServers == null) {
            KafkaJava java = new KafkaJava(
                    Programs.kafkaLibraries(), List.of("-Xmx1g", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
            LocalCluster kafka = opened(KafkaCluster.start(
                    directory,
                    1,
                    java,
                    Map.of(
                            "num.partitions",
                            "4",
                            // Records with expired timestamps then fail every run, instead of a few.
                            "log.initial.task.delay.ms",
                            "0",
                            "log.retention.check.interval.ms",
                            "200",
                            "share.coordinator.state.topic.replication.factor",
                            "1",
                            "share.coordinator.state.topic.min.isr",
                            "1",
                            "share.coordinator.state.topic.num.partitions",
                            "1")));
            kafkaServers = kafka.bootstrapServers();
        }
        LograftCluster cluster = opened(LograftCluster.start(1, Map.of("num.partitions", "4")));
        pair = new Pair(
                opened(new Side(kafkaServers)),
                opened(new Side(cluster.bootstrapServers())),
                "p" + ProcessHandle.current().pid() + "-");
    }

    private static <T extends AutoCloseable> T opened(T resource) {
        OPEN.push(resource);
        return resource;
    }

    @AfterAll
    static void stop() {
        assertAll(OPEN.stream().map(resource -> resource::close));
    }

    @TestFactory
    List<DynamicTest> lograftAnswersEveryApiVersionAsKafkaDoes() {
        String only = System.getProperty("lograft.operations", "");
        List<DynamicTest> tests = new ArrayList<>();
        for (Operations area : areas()) {
            String name = area.getClass().getSimpleName();
            if (name.contains(only)) {
                tests.add(dynamicTest(name, () -> compare(area)));
            }
        }
        assertFalse(tests.isEmpty(), "no class of operations has '" + only + "' in its name");
        if (only.isEmpty()) {
            tests.add(dynamicTest("every version was exercised", () -> assertEquals(List.of(), unexercised())));
        }
        return tests;
    }

    private static void compare(Operations area) throws Exception {
        pair.differences.clear();
        area.run(pair, new Random(SEED));
        assertEquals(
                0,
                pair.differences.size(),
                () -> area.getClass().getSimpleName() + ", seed " + SEED + "\n"
                        + pair.differences.stream().limit(20).collect(Collectors.joining("\n")));
    }

    private static List<String> unexercised() {
        return Stream.of(KafkaApi.values())
                .flatMap(api -> Pair.versions(api).stream().map(version -> api + " " + version))
                .filter(version -> !pair.exercised.contains(version))
                .toList();
    }
}
