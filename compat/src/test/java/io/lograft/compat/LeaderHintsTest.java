package io.lograft.compat;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.client.NewTopic;
import io.lograft.junit.LograftCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** A broker that refuses a request describes the leader (KIP-951) exactly as Metadata does. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
class LeaderHintsTest {
    private static final String TOPIC = "moved";
    private static final String MEMBER = new Uuid(1, 1).toString();

    private LograftCluster cluster;
    private WireClient client;
    private Uuid topicId;
    private Node leader;

    @BeforeAll
    void connectToTheOtherBroker() throws IOException {
        cluster = LograftCluster.start(List.of(Map.of("rack", "rack1"), Map.of("rack", "rack2")));
        cluster.admin().createTopic(new NewTopic(TOPIC, 1, 1)).join();
        int id = cluster.admin().describeTopic(TOPIC).join().partitions().get(0).leader();
        client = new WireClient(cluster.bootstrapServers().split(",", -1)[2 - id]);
        MetadataResponseData metadata = await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> client.call(new MetadataRequestData().setTopics(null), 12, MetadataResponseData.class),
                        known -> known.topics().find(TOPIC) != null
                                && known.brokers().size() == 2);
        topicId = metadata.topics().find(TOPIC).topicId();
        var broker = metadata.brokers().find(id);
        leader = new Node(id, broker.host(), broker.port(), broker.rack());
        assertEquals("rack" + id, leader.rack());
    }

    @AfterAll
    void stop() throws IOException {
        client.close();
        cluster.close();
    }

    @Test
    void produce() throws IOException {
        var response =
                client.call(Requests.produce(TOPIC, topicId, 0, Requests.record(1)), 13, ProduceResponseData.class);

        assertLeader(
                response.nodeEndpoints().stream().map(at -> new Node(at.nodeId(), at.host(), at.port(), at.rack())));
    }

    @Test
    void fetch() throws IOException {
        var response = client.call(Requests.fetch(TOPIC, topicId, Requests.at(0, 0)), 16, FetchResponseData.class);

        assertLeader(
                response.nodeEndpoints().stream().map(at -> new Node(at.nodeId(), at.host(), at.port(), at.rack())));
    }

    @Test
    void shareFetchAndAcknowledge() throws IOException {
        var wanted = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        wanted.partitions().add(new ShareFetchRequestData.FetchPartition());
        var fetch = new ShareFetchRequestData()
                .setGroupId(TOPIC)
                .setMemberId(MEMBER)
                .setMaxRecords(1)
                .setBatchSize(1);
        fetch.topics().add(wanted);
        var held = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topicId);
        var accepted = new ShareAcknowledgeRequestData.AcknowledgementBatch().setAcknowledgeTypes(List.of((byte) 1));
        held.partitions()
                .add(new ShareAcknowledgeRequestData.AcknowledgePartition()
                        .setAcknowledgementBatches(List.of(accepted)));
        var acknowledge = new ShareAcknowledgeRequestData()
                .setGroupId(TOPIC)
                .setMemberId(MEMBER)
                .setShareSessionEpoch(1);
        acknowledge.topics().add(held);

        var fetched = client.call(fetch, 1, ShareFetchResponseData.class);
        var acknowledged = client.call(acknowledge, 1, ShareAcknowledgeResponseData.class);

        assertLeader(
                fetched.nodeEndpoints().stream().map(at -> new Node(at.nodeId(), at.host(), at.port(), at.rack())));
        assertLeader(acknowledged.nodeEndpoints().stream()
                .map(at -> new Node(at.nodeId(), at.host(), at.port(), at.rack())));
    }

    private void assertLeader(Stream<Node> hinted) {
        assertEquals(List.of(leader), hinted.toList());
    }
}
