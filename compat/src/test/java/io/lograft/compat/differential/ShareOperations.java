package io.lograft.compat.differential;

import static java.util.function.UnaryOperator.identity;
import static org.awaitility.Awaitility.await;

import io.lograft.compat.Requests;
import io.lograft.kafka.wire.KafkaApi;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.NullMarked;

/** A share group from its first heartbeat to the deletion of its offsets, in each version of ShareFetch. */
@NullMarked
final class ShareOperations implements Operations {
    private static final String MEMBER = new Uuid(1, 1).toString();
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final byte ACCEPT = 1;
    private static final byte RELEASE = 2;
    private static final byte REJECT = 3;
    private static final byte RENEW = 4;

    private final long startMs = System.currentTimeMillis();
    private Pair pair;
    private String group;
    private String topic;
    private final Map<Side, Integer> memberEpochs = new HashMap<>();
    private final Map<Side, Integer> sessionEpochs = new HashMap<>();

    @Override
    public void run(Pair given, Random random) throws Exception {
        pair = given;
        for (int version : Pair.versions(KafkaApi.SHARE_FETCH)) {
            topic = pair.createTopic("share-" + version, 1, Map.of());
            group = GroupProbe.open(pair, random, "sharers-" + version, topic).group();
            describe();
            pair.same(1, side -> heartbeat(0).setGroupId(""));
            pair.same(1, side -> heartbeat(0).setSubscribedTopicNames(null));
            pair.same(1, side -> heartbeat(0).setMemberId(""));
            pair.same(1, side -> heartbeat(5));
            for (Side side : List.of(pair.kafka, pair.lograft)) {
                prepare(side);
            }
            join();
            pair.same(1, side -> heartbeat(99));
            pair.same(1, side -> heartbeat(1).setMemberId("stranger"));
            work(version);
            // Kafka stores the start offset one write late.
            describe("startOffset");
            pair.same(0, side -> alter(0));
            pair.same(0, side -> deleteOffsets());
            pair.same(1, side -> heartbeat(-1));
            pair.same(0, side -> alter(2));
            describe();
            pair.same(0, side -> deleteOffsets());
            describe();
        }
    }

    /** Five records in one batch. */
    private void produce(Side side) throws IOException {
        MemoryRecords records = MemoryRecords.withRecords(
                Compression.NONE,
                IntStream.range(0, 5)
                        .mapToObj(i -> new SimpleRecord(startMs, new byte[] {(byte) i}))
                        .toArray(SimpleRecord[]::new));
        side.client.call(Requests.produce(topic, side.topicId(topic), 0, records), 12, ApiMessage.class);
    }

    /** Records, and a queue that begins at the first. */
    private void prepare(Side side) throws IOException {
        produce(side);
        await().atMost(LIMIT).until(() -> {
            var altered = side.client.call(alter(0), 0, AlterShareGroupOffsetsResponseData.class);
            return altered.errorCode() == 0
                    && altered.responses().iterator().next().partitions().get(0).errorCode() == 0;
        });
    }

    private void join() throws Exception {
        pair.same(
                ApiKeys.SHARE_GROUP_HEARTBEAT,
                1,
                "join",
                side -> {
                    memberEpochs.put(side, 0);
                    return await().atMost(LIMIT)
                            .until(
                                    () -> {
                                        var response = side.client.call(
                                                heartbeat(memberEpochs.get(side)),
                                                1,
                                                ShareGroupHeartbeatResponseData.class);
                                        memberEpochs.put(side, response.memberEpoch());
                                        return response;
                                    },
                                    response -> response.assignment() != null
                                            && !response.assignment()
                                                    .topicPartitions()
                                                    .isEmpty());
                },
                "memberEpoch");
    }

    private void work(int version) throws Exception {
        pair.same(version, side -> fetch(side, 3));
        pair.same(version, side -> acknowledge(side, 0, 0, 0, ACCEPT));
        pair.same(ApiKeys.SHARE_FETCH, version, "first", side -> {
            sessionEpochs.put(side, 0);
            return receive(side, version, identity());
        });
        pair.same(version, side -> fetch(side, 99));
        acknowledge(version, 0, 0, ACCEPT);
        acknowledge(version, 1, 3, RELEASE, ACCEPT, REJECT);
        acknowledge(version, 2, 2, ACCEPT);
        acknowledge(version, 1, 1, ACCEPT);
        acknowledge(version, 4, 3, ACCEPT);
        acknowledge(version, 4, 4, (byte) 9);
        acknowledge(version, 4, 4, ACCEPT, ACCEPT);
        acknowledge(version, 7, 7, ACCEPT);
        acknowledge(version, 4, 4, RENEW);
        pair.same(ApiKeys.SHARE_FETCH, version, "again", side -> receive(side, version, identity()));
        decideInFetch(version, 1, ACCEPT, identity());
        decideInFetch(version, 7, ACCEPT, identity());
        if (version > 1) {
            limitAndRenew(version);
        }
        pair.same(version, side -> acknowledge(side, -1, 4, 4, ACCEPT));
        pair.same(version, side -> acknowledge(side, 1, 4, 4, ACCEPT));
    }

    /** What version 2 adds: a strict record limit, and renewal in a fetch. */
    private void limitAndRenew(int version) throws Exception {
        for (Side side : List.of(pair.kafka, pair.lograft)) {
            produce(side);
        }
        pair.same(
                ApiKeys.SHARE_FETCH,
                version,
                "record limit",
                side -> receive(
                        side,
                        version,
                        request -> request.setShareAcquireMode((byte) 1)
                                .setMaxRecords(2)
                                .setBatchSize(2)));
        UnaryOperator<ShareFetchRequestData> renewing = request -> request.setIsRenewAck(true)
                .setMaxWaitMs(0)
                .setMinBytes(0)
                .setMaxBytes(0)
                .setMaxRecords(0);
        decideInFetch(version, 5, RENEW, renewing);
        decideInFetch(version, 8, RENEW, renewing);
        decideInFetch(version, 5, ACCEPT, renewing);
    }

    private ShareFetchResponseData receive(Side side, int version, UnaryOperator<ShareFetchRequestData> change) {
        return await().atMost(LIMIT)
                .until(
                        () -> side.client.call(
                                change.apply(fetch(side, nextEpoch(side))), version, ShareFetchResponseData.class),
                        response -> response.errorCode() != 0
                                || response.responses().stream()
                                        .anyMatch(found -> !found.partitions()
                                                .get(0)
                                                .acquiredRecords()
                                                .isEmpty()));
    }

    private void decideInFetch(int version, long offset, byte type, UnaryOperator<ShareFetchRequestData> change)
            throws Exception {
        pair.same(
                ApiKeys.SHARE_FETCH,
                version,
                "type " + type + " of " + offset,
                side -> {
                    ShareFetchRequestData request = change.apply(fetch(side, nextEpoch(side)));
                    request.topics()
                            .iterator()
                            .next()
                            .partitions()
                            .iterator()
                            .next()
                            .acknowledgementBatches()
                            .add(new ShareFetchRequestData.AcknowledgementBatch()
                                    .setFirstOffset(offset)
                                    .setLastOffset(offset)
                                    .setAcknowledgeTypes(List.of(type)));
                    return side.client.call(request, version, ApiMessage.class);
                },
                "acknowledgeErrorMessage");
    }

    private int nextEpoch(Side side) {
        return sessionEpochs.merge(side, 1, Integer::sum) - 1;
    }

    private void acknowledge(int version, long first, long last, Byte... types) throws Exception {
        pair.same(
                ApiKeys.SHARE_ACKNOWLEDGE,
                version,
                first + ".." + last + " " + List.of(types),
                side -> side.client.call(
                        acknowledge(side, nextEpoch(side), first, last, types)
                                .setIsRenewAck(version > 1 && types[0] == RENEW),
                        version,
                        ApiMessage.class));
    }

    private void describe(String... ignored) throws Exception {
        pair.same(
                1,
                side -> new ShareGroupDescribeRequestData()
                        .setGroupIds(List.of(group))
                        .setIncludeAuthorizedOperations(true),
                "groupEpoch",
                "assignmentEpoch",
                "memberEpoch");
        for (int version : Pair.versions(KafkaApi.DESCRIBE_SHARE_GROUP_OFFSETS)) {
            pair.same(version, side -> offsets(null), ignored);
            pair.same(
                    version,
                    side -> offsets(Stream.of(topic, "absent")
                            .map(name ->
                                    new DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic()
                                            .setTopicName(name)
                                            .setPartitions(List.of(0)))
                            .toList()),
                    ignored);
        }
    }

    private ApiMessage offsets(
            List<DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic> topics) {
        return new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup()
                        .setGroupId(group)
                        .setTopics(topics)));
    }

    private ShareGroupHeartbeatRequestData heartbeat(int epoch) {
        return new ShareGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(MEMBER)
                .setMemberEpoch(epoch)
                .setSubscribedTopicNames(List.of(topic));
    }

    private ShareFetchRequestData fetch(Side side, int epoch) {
        var request = new ShareFetchRequestData()
                .setGroupId(group)
                .setMemberId(MEMBER)
                .setShareSessionEpoch(epoch)
                .setMaxWaitMs(100)
                .setMinBytes(1)
                .setMaxBytes(1 << 20)
                .setMaxRecords(500)
                .setBatchSize(500);
        var wanted = new ShareFetchRequestData.FetchTopic().setTopicId(side.topicId(topic));
        wanted.partitions().add(new ShareFetchRequestData.FetchPartition());
        request.topics().add(wanted);
        return request;
    }

    private ShareAcknowledgeRequestData acknowledge(Side side, int epoch, long first, long last, Byte... types) {
        var request = new ShareAcknowledgeRequestData()
                .setGroupId(group)
                .setMemberId(MEMBER)
                .setShareSessionEpoch(epoch);
        var held = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(side.topicId(topic));
        held.partitions()
                .add(new ShareAcknowledgeRequestData.AcknowledgePartition()
                        .setAcknowledgementBatches(List.of(new ShareAcknowledgeRequestData.AcknowledgementBatch()
                                .setFirstOffset(first)
                                .setLastOffset(last)
                                .setAcknowledgeTypes(List.of(types)))));
        request.topics().add(held);
        return request;
    }

    private ApiMessage alter(long offset) {
        var request = new AlterShareGroupOffsetsRequestData().setGroupId(group);
        request.topics()
                .add(new AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic()
                        .setTopicName(topic)
                        .setPartitions(
                                List.of(new AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition()
                                        .setStartOffset(offset))));
        return request;
    }

    private ApiMessage deleteOffsets() {
        return new DeleteShareGroupOffsetsRequestData()
                .setGroupId(group)
                .setTopics(Stream.of(topic, "absent")
                        .map(name -> new DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic()
                                .setTopicName(name))
                        .toList());
    }
}
