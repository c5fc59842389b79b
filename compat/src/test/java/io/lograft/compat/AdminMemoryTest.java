package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.junit.LograftCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An admin response that is far larger than its request stays within {@code connection.state.bytes.max}. */
@NullMarked
@Tag("integration")
class AdminMemoryTest {
    private final LograftCluster cluster = LograftCluster.start(1, Map.of("connection.state.bytes.max", "1MiB"));

    @AfterEach
    void theNodeHasItsMemoryBack() throws IOException {
        try (cluster) {
            int port = MetricsPage.port(cluster);
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            MetricsPage.sum(port, "lograft_memory_pool_used_bytes{pool=\"connections\"}") < 40_000);
        }
    }

    @Test
    void createdTopicsAreReportedWithoutSettingsThatDoNotFit() throws IOException {
        List<CreatableTopicResult> results = create(500, 1, true);
        assertTrue(results.stream().allMatch(topic -> topic.errorCode() == 0 && topic.numPartitions() == 1));
        assertFalse(results.get(0).configs().isEmpty());
        assertEquals(List.of(), results.get(499).configs());
        assertEquals(Errors.THROTTLING_QUOTA_EXCEEDED.code(), results.get(499).topicConfigErrorCode());
    }

    @Test
    void errorsKeepTheirCodeWhenTheirTextsDoNotFit() throws IOException {
        List<CreatableTopicResult> results = create(3_000, 7, true);
        assertTrue(results.stream().allMatch(topic -> topic.errorCode() == Errors.INVALID_REPLICATION_FACTOR.code()));
        assertFalse(results.get(0).errorMessage().contains("connection.state.bytes.max"));
        assertTrue(results.get(2_999).errorMessage().contains("connection.state.bytes.max"));
    }

    @Test
    void settingsThatDoNotFitCanBeDescribedInAnotherRequest() throws IOException {
        create(60, 1, false);
        List<DescribeConfigsResult> results = describe(0, 60);
        assertFalse(results.get(0).configs().isEmpty());
        assertEquals(Errors.THROTTLING_QUOTA_EXCEEDED.code(), results.get(59).errorCode());
        assertEquals(results.get(0).configs(), describe(59, 60).get(0).configs());
    }

    private List<CreatableTopicResult> create(int topics, int replicas, boolean validateOnly) throws IOException {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setValidateOnly(validateOnly);
        for (int i = 0; i < topics; i++) {
            request.topics()
                    .add(new CreatableTopic()
                            .setName("t" + i)
                            .setNumPartitions(1)
                            .setReplicationFactor((short) replicas));
        }
        try (WireClient client = new WireClient(cluster.bootstrapServers())) {
            return List.copyOf(
                    client.call(request, 7, CreateTopicsResponseData.class).topics());
        }
    }

    private List<DescribeConfigsResult> describe(int fromTopic, int toTopic) throws IOException {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setIncludeDocumentation(true)
                .setIncludeSynonyms(true)
                .setResources(IntStream.range(fromTopic, toTopic)
                        .mapToObj(i -> new DescribeConfigsResource()
                                .setResourceType(ConfigResource.Type.TOPIC.id())
                                .setResourceName("t" + i))
                        .toList());
        try (WireClient client = new WireClient(cluster.bootstrapServers())) {
            return client.call(request, 4, DescribeConfigsResponseData.class).results();
        }
    }
}
