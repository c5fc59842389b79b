package io.lograft.compat.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.compat.Requests;
import io.lograft.compat.WireClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;

/** One of the two brokers. Both have node ID 1. */
final class Side implements AutoCloseable {
    final String servers;
    final WireClient client;

    /** Values that this broker chose, such as topic and member IDs, by the name under which they are compared. */
    private final Map<String, Object> chosen = new HashMap<>();

    Side(String servers) throws IOException {
        this.servers = servers;
        this.client = new WireClient(servers);
    }

    void remember(String name, Object value) {
        chosen.put(name, value);
    }

    <T> T recall(String name, Class<T> type) {
        return type.cast(chosen.get(name));
    }

    /** The ID of a topic from {@link #createTopic}; for any other name, an ID that no topic has. */
    Uuid topicId(String topic) {
        return (Uuid) chosen.getOrDefault(topic, new Uuid(7, 7));
    }

    /** The name of a remembered value, else the value. */
    Object alias(Object value) {
        return chosen.entrySet().stream()
                .filter(entry -> entry.getValue().equals(value))
                .<Object>map(entry -> "<" + entry.getKey() + ">")
                .findFirst()
                .orElse(value);
    }

    /** Creates a topic, and waits until its partitions are served. */
    void createTopic(String name, int partitions, Map<String, String> configs) throws IOException {
        CreatableTopic topic =
                new CreatableTopic().setName(name).setNumPartitions(partitions).setReplicationFactor((short) 1);
        configs.forEach((key, value) ->
                topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(topic);
        var created =
                client.call(request, 7, CreateTopicsResponseData.class).topics().find(name);
        assertEquals(0, created.errorCode(), created::toString);
        remember(name, created.topicId());
        Requests.awaitPartitions(client, name, partitions);
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
