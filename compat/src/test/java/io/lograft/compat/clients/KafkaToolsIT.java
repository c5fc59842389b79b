package io.lograft.compat.clients;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.compat.Programs;
import io.lograft.junit.BootstrapServers;
import io.lograft.junit.LograftTest;
import io.lograft.metadata.image.FeatureLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The main classes behind Kafka's own scripts. */
@LograftTest(
        brokers = 3,
        topics = {"lines", "jobs", "perf:3"},
        options = "group.initial.rebalance.delay.ms=0")
@Tag("long")
class KafkaToolsIT {
    private static final String TOOLS = "org.apache.kafka.tools.";

    @TempDir
    private Path scratch;

    private String servers;

    @BeforeEach
    void connect(@BootstrapServers String bootstrapServers) {
        servers = bootstrapServers;
    }

    @Test
    void topicsAndConfigs() throws Exception {
        assertPrints(
                "Created topic orders",
                "TopicCommand --create --topic orders --replica-assignment 3:1,1:2 --config retention.ms=5000000");
        run("", TOOLS + "TopicCommand --alter --topic orders --partitions 3");
        run(
                "",
                "kafka.admin.ConfigCommand --alter --topic orders --add-config cleanup.policy=[compact,delete] --delete-config retention.ms");
        assertMatches(
                "cleanup.policy=compact,delete sensitive=false",
                run("", "kafka.admin.ConfigCommand --describe --topic orders"));
        assertPrints(
                "PartitionCount: 3.*Partition: 0\\s+Leader: 3\\s+Replicas: 3,1",
                "TopicCommand --describe --topic orders");
        run("", TOOLS + "TopicCommand --delete --topic orders");
        assertFalse(run("", TOOLS + "TopicCommand --list").contains("orders"));
    }

    @Test
    void consoleAndGroups() throws Exception {
        run("a\nb\nc\n", TOOLS + "ConsoleProducer --topic lines");
        assertPrints("a\nb\n", "consumer.ConsoleConsumer --topic lines --group g --from-beginning --max-messages 2");
        assertPrints("g +lines +0 +2 +3 +1", "consumer.group.ConsumerGroupCommand --describe --group g");
        assertPrints(
                "g +lines +0 +1",
                "consumer.group.ConsumerGroupCommand --reset-offsets --group g --topic lines --to-offset 1 --execute");
        assertPrints(
                "^b\nc\n",
                "consumer.ConsoleConsumer --topic lines --group g --max-messages 2 --command-property group.protocol=consumer");
        assertPrints("was successful", "consumer.group.ConsumerGroupCommand --delete --group g");
        assertPrints("lines:0:3", "GetOffsetShell --topic lines");
    }

    @Test
    void shareGroups() throws Exception {
        String groups = "consumer.group.ShareGroupCommand ";
        run("a\nb\nc\n", TOOLS + "ConsoleProducer --topic jobs");
        String configs = "kafka.admin.ConfigCommand --entity-type groups --entity-name s ";
        run("", configs + "--alter --add-config share.delivery.count.limit=7");
        assertMatches("share.delivery.count.limit=7", run("", configs + "--describe"));
        assertPrints("s +jobs +0 +0", groups + "--reset-offsets --group s --topic jobs --to-earliest --execute");
        assertPrints("^a\nb\nc\n", "consumer.ConsoleShareConsumer --topic jobs --group s --max-messages 3");
        assertPrints("s +jobs +0 +3 +0", groups + "--describe --group s");
        assertPrints("s +Empty", groups + "--list --state");
        assertPrints("jobs +Successful", groups + "--delete-offsets --group s --topic jobs");
        assertPrints("was successful", groups + "--delete --group s");
    }

    @Test
    void reassignmentAndCluster() throws Exception {
        run("", TOOLS + "TopicCommand --create --topic moved --replica-assignment 1");
        Files.writeString(
                scratch.resolve("plan.json"),
                "{\"version\":1,\"partitions\":[{\"topic\":\"moved\",\"partition\":0,\"replicas\":[2,3]}]}");
        String reassign = "reassign.ReassignPartitionsCommand --reassignment-json-file plan.json ";
        assertPrints("Successfully started", reassign + "--execute --throttle 10000000");
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertPrints("moved-0 is completed.*Clearing topic-level throttles", reassign + "--verify"));
        assertPrints("moved-0", "LeaderElectionCommand --election-type preferred --topic moved --partition 0");
        assertPrints("\"partition\":\"moved-0\"", "LogDirsCommand --describe --broker-list 2");
        assertPrints("LeaderId: +[123]", "MetadataQuorumCommand describe --status");
        assertPrints("FinalizedVersionLevel: " + FeatureLevel.NEWEST.number(), "FeatureCommand describe");
    }

    @Test
    void performanceTools() throws Exception {
        assertPrints(
                "20000 records sent",
                "ProducerPerformance --topic perf --num-records 20000 --record-size 100 --throughput -1");
        assertPrints(", 20000, ", "ConsumerPerformance --topic perf --num-records 20000 --timeout 60000");
    }

    private void assertPrints(String pattern, String tool) throws Exception {
        assertMatches(pattern, run("", TOOLS + tool));
    }

    private static void assertMatches(String pattern, String output) {
        assertTrue(Pattern.compile(pattern, Pattern.DOTALL).matcher(output).find(), output);
    }

    private String run(String input, String line) throws Exception {
        return Programs.run(
                scratch,
                input,
                Programs.java(Programs.kafkaLibraries() + "/*"),
                line.replaceFirst(" ", " --bootstrap-server " + servers + " ").split(" ", -1));
    }
}
