package io.lograft.compat.differential;

import static org.awaitility.Awaitility.await;

import io.lograft.kafka.wire.KafkaApi;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The consumer protocol (KIP-848). Epochs are opaque to clients, and are not compared. */
final class ConsumerGroupOperations implements Operations {
    private static final List<UnaryOperator<ConsumerGroupHeartbeatRequestData>> INVALID = List.of(
            request -> request.setGroupId(""),
            request -> request.setInstanceId(""),
            request -> request.setRackId(""),
            request -> request.setRebalanceTimeoutMs(-1),
            request -> request.setTopicPartitions(null),
            request -> request.setSubscribedTopicNames(null),
            request -> request.setServerAssignor("other"),
            request -> request.setMemberEpoch(-3),
            request -> request.setMemberEpoch(-2).setInstanceId(null),
            request -> request.setMemberEpoch(99),
            request -> request.setMemberEpoch(1).setMemberId(""),
            request -> request.setMemberEpoch(1).setMemberId("stranger"),
            request -> request.setMemberEpoch(-1).setMemberId("stranger").setInstanceId(null));

    @Override
    public void run(Pair pair, Random random) throws Exception {
        String topic = pair.createTopic("consumer-groups", 3, Map.of());
        for (int version : Pair.versions(KafkaApi.CONSUMER_GROUP_HEARTBEAT)) {
            lifecycle(GroupProbe.open(pair, random, "consumers-" + version, topic), version);
        }
    }

    private static void lifecycle(GroupProbe probe, int version) throws Exception {
        Pair pair = probe.pair();
        sendInvalid(probe, version);
        Map<Side, Integer> epochs = join(probe, version, "a");
        sendInvalid(probe, version);
        pair.same(1, side -> request(probe, "c").setInstanceId(null).setSubscribedTopicRegex("("));
        pair.same(version, side -> request(probe, "b"));
        pair.same(
                version,
                side -> new ConsumerGroupHeartbeatRequestData()
                        .setGroupId(probe.group())
                        .setMemberId("a")
                        .setMemberEpoch(epochs.get(side)),
                "memberEpoch");
        for (int shift : List.of(-1, 0, 1)) {
            probe.commit("a", null, side -> epochs.get(side) + shift);
            probe.fetch("a", side -> epochs.get(side) + shift);
        }
        probe.commit("", null, side -> -1);
        probe.fetch("stranger", epochs::get);
        probe.describe();
        probe.delete();
        pair.same(version, side -> request(probe, "a").setMemberEpoch(-2));
        join(probe, version, "b");
        pair.same(version, side -> request(probe, "b").setMemberEpoch(-1));
        probe.describe();
        probe.delete();
    }

    private static void sendInvalid(GroupProbe probe, int version) throws Exception {
        for (var change : INVALID) {
            probe.pair().same(version, side -> change.apply(request(probe, "a")));
        }
    }

    private static Map<Side, Integer> join(GroupProbe probe, int version, String member) throws Exception {
        Map<Side, Integer> epochs = new HashMap<>();
        probe.pair()
                .same(
                        ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                        version,
                        "join of " + member,
                        side -> {
                            var response = await().until(
                                            () -> side.client.call(
                                                    request(probe, member),
                                                    version,
                                                    ConsumerGroupHeartbeatResponseData.class),
                                            joined -> joined.errorCode() != 0
                                                    || !joined.assignment()
                                                            .topicPartitions()
                                                            .isEmpty());
                            epochs.put(side, response.memberEpoch());
                            return response;
                        },
                        "memberEpoch");
        return epochs;
    }

    private static ConsumerGroupHeartbeatRequestData request(GroupProbe probe, String member) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(probe.group())
                .setMemberId(member)
                .setInstanceId("i")
                .setRackId("rack")
                .setRebalanceTimeoutMs(60_000)
                .setServerAssignor("range")
                .setSubscribedTopicNames(List.of(probe.topic()))
                .setTopicPartitions(List.of());
    }
}
