package io.lograft.compat.differential;

import io.lograft.kafka.wire.KafkaApi;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;

/** Creating, growing, describing and deleting topics. */
final class TopicOperations implements Operations {
    @Override
    public void run(Pair pair, Random random) throws Exception {
        String topic = pair.createTopic("described", 3 + random.nextInt(3), Map.of());
        for (int version : Pair.versions(KafkaApi.METADATA)) {
            metadata(pair, version, topic);
        }
        for (int version : Pair.versions(KafkaApi.CREATE_TOPICS)) {
            create(pair, version, topic);
        }
        for (int version : Pair.versions(KafkaApi.CREATE_PARTITIONS)) {
            grow(pair, version, topic);
        }
        for (int version : Pair.versions(KafkaApi.DELETE_TOPICS)) {
            delete(pair, version);
        }
        pages(pair, topic);
    }

    private static void metadata(Pair pair, int version, String topic) throws Exception {
        for (String name : version >= 4 ? List.of(topic, "a b", "", pair.name("absent")) : List.of(topic, "a b")) {
            pair.same(
                    version,
                    side -> new MetadataRequestData()
                            .setTopics(List.of(new MetadataRequestTopic().setName(name)))
                            .setAllowAutoTopicCreation(version < 4)
                            .setIncludeTopicAuthorizedOperations(version >= 8)
                            .setIncludeClusterAuthorizedOperations(version >= 8 && version <= 10));
            if (version >= 10) {
                pair.same(
                        version,
                        side -> new MetadataRequestData()
                                .setTopics(List.of(
                                        new MetadataRequestTopic().setName(null).setTopicId(side.topicId(name)))));
            }
        }
        if (version > 0) {
            pair.same(version, side -> new MetadataRequestData());
        }
    }

    private static void create(Pair pair, int version, String existing) throws Exception {
        String name = pair.name("created" + version);
        for (CreatableTopic topic : List.of(
                topic(existing, 1, 1),
                topic("a b", 1, 1),
                topic("..", 1, 1),
                topic(name, 0, 1),
                topic(name, -2, 1),
                topic(name, 1, 0),
                topic(name, 1, 2),
                assigned(topic(name, 1, 1), 0, 1),
                assigned(topic(name, -1, -1), 1, 1),
                assigned(topic(name, -1, -1), 0, 9),
                assigned(topic(name, -1, -1), 0, 1, 1),
                assigned(topic(name, -1, -1), 0),
                configured(name, "unknown", "1"),
                configured(name, "retention.ms", null),
                configured(name, "remote.storage.enable", "true"),
                topic("__" + name, -1, -1),
                assigned(topic(name, -1, -1), 0, 1))) {
            pair.same(version, side -> creation(topic), "topicId", "configs");
        }
        pair.same(version, side -> creation(topic(name + "x", 1, 1), topic(name + "x", 2, 1)));
        pair.same(version, side -> creation(topic(name + "x", 2, 1)).setValidateOnly(true), "topicId", "configs");
    }

    private static CreateTopicsRequestData creation(CreatableTopic... topics) {
        return new CreateTopicsRequestData()
                .setTopics(new CreatableTopicCollection(
                        Stream.of(topics).map(CreatableTopic::duplicate).iterator()));
    }

    private static CreatableTopic topic(String name, int partitions, int factor) {
        return new CreatableTopic().setName(name).setNumPartitions(partitions).setReplicationFactor((short) factor);
    }

    private static CreatableTopic assigned(CreatableTopic topic, int partition, Integer... brokers) {
        topic.assignments()
                .add(new CreatableReplicaAssignment()
                        .setPartitionIndex(partition)
                        .setBrokerIds(List.of(brokers)));
        return topic;
    }

    private static CreatableTopic configured(String name, String key, String value) {
        CreatableTopic topic = topic(name, 1, 1);
        topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value));
        return topic;
    }

    private static void grow(Pair pair, int version, String existing) throws Exception {
        String name = pair.createTopic("grown" + version, 1, Map.of());
        for (CreatePartitionsTopic topic : List.of(
                growth(existing, 1),
                growth(name, 1),
                growth(name, -1),
                growth(pair.name("absent"), 2),
                growth(name, 2, 9),
                growth(name, 3, 1),
                growth(name, 2, 1),
                growth(name, 3),
                growth(name, 3))) {
            CreatePartitionsRequestData request = new CreatePartitionsRequestData().setTimeoutMs(30_000);
            request.topics().add(topic);
            pair.same(version, side -> request);
        }
    }

    private static CreatePartitionsTopic growth(String name, int count, Integer... brokers) {
        return new CreatePartitionsTopic()
                .setName(name)
                .setCount(count)
                .setAssignments(
                        brokers.length == 0
                                ? null
                                : List.of(new CreatePartitionsAssignment().setBrokerIds(List.of(brokers))));
    }

    private static void delete(Pair pair, int version) throws Exception {
        String name = pair.createTopic("deleted" + version, 1, Map.of());
        for (List<String> names : List.of(List.of(name, name), List.of(name, "a b"), List.of(name))) {
            pair.same(
                    version,
                    side -> version < 6
                            ? deletion(List.of()).setTopicNames(names)
                            : deletion(names.stream()
                                    .map(each -> new DeleteTopicState().setName(each))
                                    .toList()));
        }
        if (version >= 6) {
            String byId = pair.createTopic("deleted-by-id" + version, 1, Map.of());
            pair.same(
                    version,
                    side -> deletion(List.of(
                            new DeleteTopicState(),
                            new DeleteTopicState().setName(byId).setTopicId(side.topicId(byId)))));
            pair.same(
                    version,
                    side -> deletion(Stream.of(name, byId)
                            .map(each -> new DeleteTopicState().setTopicId(side.topicId(each)))
                            .toList()));
        }
    }

    private static DeleteTopicsRequestData deletion(List<DeleteTopicState> topics) {
        return new DeleteTopicsRequestData().setTimeoutMs(30_000).setTopics(topics);
    }

    private static void pages(Pair pair, String topic) throws Exception {
        List<TopicRequest> topics = Stream.of(topic, "a b", pair.name("absent"))
                .map(name -> new TopicRequest().setName(name))
                .toList();
        for (int limit : List.of(0, 2, 100)) {
            for (Cursor cursor : Arrays.asList(
                    null,
                    new Cursor().setTopicName(topic).setPartitionIndex(1),
                    new Cursor().setTopicName(topic).setPartitionIndex(-1),
                    new Cursor().setTopicName("other"))) {
                pair.same(
                        0,
                        side -> new DescribeTopicPartitionsRequestData()
                                .setTopics(topics)
                                .setResponsePartitionLimit(limit)
                                .setCursor(cursor));
            }
        }
    }
}
