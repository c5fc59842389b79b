package io.lograft.compat.differential;

import static org.awaitility.Awaitility.await;

import io.lograft.kafka.wire.KafkaApi;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Compares the offset and administration APIs, in all versions, on one group in its current state. */
record GroupProbe(Pair pair, Random random, String group, String topic) {
    /** Also waits until both brokers have loaded the group's coordinator. */
    static GroupProbe open(Pair pair, Random random, String name, String topic) {
        GroupProbe probe = new GroupProbe(pair, random, pair.name(name), topic);
        for (Side side : List.of(pair.kafka, pair.lograft)) {
            await().atMost(Duration.ofMinutes(1))
                    .pollDelay(Duration.ZERO)
                    .until(() -> side.client
                                            .call(
                                                    new FindCoordinatorRequestData().setKey(probe.group),
                                                    3,
                                                    FindCoordinatorResponseData.class)
                                            .errorCode()
                                    == 0
                            && side.client
                                            .call(
                                                    new OffsetFetchRequestData().setGroupId(probe.group),
                                                    7,
                                                    OffsetFetchResponseData.class)
                                            .errorCode()
                                    == 0
                            && side.client
                                            .call(new ListGroupsRequestData(), 0, ListGroupsResponseData.class)
                                            .errorCode()
                                    == 0);
        }
        return probe;
    }

    /** The ID that this side gave the member; the name itself if there is none. */
    String id(Side side, String member) {
        return Objects.requireNonNullElse(side.recall(group + "/" + member, String.class), member);
    }

    void remember(Side side, String member, String id) {
        side.remember(group + "/" + member, id);
    }

    void commit(String member, String instance, ToIntFunction<Side> epoch) throws Exception {
        for (int version : Pair.versions(KafkaApi.OFFSET_COMMIT)) {
            List<OffsetCommitRequestPartition> partitions = IntStream.of(random.nextInt(2), 2, 99)
                    .mapToObj(index -> new OffsetCommitRequestPartition()
                            .setPartitionIndex(index)
                            .setCommittedOffset(random.nextInt(1_000))
                            .setCommittedLeaderEpoch(random.nextInt(3) - 1)
                            .setCommittedMetadata(Arrays.asList(null, "", "größe", "m".repeat(4_097))
                                    .get(random.nextInt(4))))
                    .toList();
            pair.same(
                    ApiKeys.OFFSET_COMMIT,
                    version,
                    group + " by " + member,
                    side -> side.client.call(
                            new OffsetCommitRequestData()
                                    .setGroupId(group)
                                    .setMemberId(id(side, member))
                                    .setGroupInstanceId(version >= 7 ? instance : null)
                                    .setGenerationIdOrMemberEpoch(epoch.applyAsInt(side))
                                    .setTopics(topics().map(name -> new OffsetCommitRequestTopic()
                                                    .setName(name)
                                                    .setTopicId(side.topicId(name))
                                                    .setPartitions(partitions))
                                            .toList()),
                            version,
                            ApiMessage.class));
        }
    }

    void fetch(String member, ToIntFunction<Side> epoch) throws Exception {
        List<Integer> indexes = List.of(0, 1, 2, 99);
        for (int version : Pair.versions(KafkaApi.OFFSET_FETCH)) {
            boolean all = version >= 2 && random.nextBoolean();
            pair.same(
                    version,
                    side -> version < 8
                            ? new OffsetFetchRequestData()
                                    .setGroupId(group)
                                    .setTopics(
                                            all
                                                    ? null
                                                    : topics().map(name -> new OffsetFetchRequestTopic()
                                                                    .setName(name)
                                                                    .setPartitionIndexes(indexes))
                                                            .toList())
                            : new OffsetFetchRequestData()
                                    .setGroups(List.of(new OffsetFetchRequestGroup()
                                            .setGroupId(group)
                                            .setMemberId(member)
                                            .setMemberEpoch(epoch.applyAsInt(side))
                                            .setTopics(
                                                    all
                                                            ? null
                                                            : topics().map(name -> new OffsetFetchRequestTopics()
                                                                            .setName(name)
                                                                            .setTopicId(side.topicId(name))
                                                                            .setPartitionIndexes(indexes))
                                                                    .toList()))));
        }
    }

    void describe() throws Exception {
        for (int version : Pair.versions(KafkaApi.DESCRIBE_GROUPS)) {
            pair.same(
                    version,
                    side -> new DescribeGroupsRequestData()
                            .setGroups(List.of(group))
                            .setIncludeAuthorizedOperations(version >= 4));
        }
        for (int version : Pair.versions(KafkaApi.CONSUMER_GROUP_DESCRIBE)) {
            pair.same(
                    version,
                    side -> new ConsumerGroupDescribeRequestData()
                            .setGroupIds(List.of(group, ""))
                            .setIncludeAuthorizedOperations(version == 1),
                    "groupEpoch",
                    "assignmentEpoch",
                    "memberEpoch");
        }
        for (int version : Pair.versions(KafkaApi.LIST_GROUPS)) {
            var request = new ListGroupsRequestData()
                    .setStatesFilter(version >= 4 && random.nextBoolean() ? List.of("STABLE", "other") : List.of())
                    .setTypesFilter(version >= 5 && random.nextBoolean() ? List.of("Classic") : List.of());
            pair.same(
                    ApiKeys.LIST_GROUPS,
                    version,
                    group + " " + request,
                    side -> side.client.call(request, version, ListGroupsResponseData.class).groups().stream()
                            .filter(listed -> listed.groupId().equals(group))
                            .toList());
        }
    }

    /** Tries to delete an offset, and then the group. */
    void delete() throws Exception {
        var request = new OffsetDeleteRequestData().setGroupId(group);
        topics().forEach(name -> request.topics()
                .add(new OffsetDeleteRequestTopic()
                        .setName(name)
                        .setPartitions(IntStream.of(0, 99)
                                .mapToObj(index -> new OffsetDeleteRequestPartition().setPartitionIndex(index))
                                .toList())));
        pair.same(0, side -> request);
        fetch(null, side -> -1);
        for (int version : Pair.versions(KafkaApi.DELETE_GROUPS)) {
            pair.same(version, side -> new DeleteGroupsRequestData().setGroupsNames(List.of(group, group)));
        }
    }

    private Stream<String> topics() {
        return Stream.of(topic, topic + "-missing");
    }
}
