package io.lograft.compat.differential;

import static org.awaitility.Awaitility.await;

import io.lograft.compat.WireClient;
import io.lograft.kafka.wire.KafkaApi;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Utils;

/** Groups that only store offsets, and the classic protocol through every state of a group. */
final class ClassicGroupOperations implements Operations {
    @Override
    public void run(Pair pair, Random random) throws Exception {
        String topic = pair.createTopic("classic-groups", 3, Map.of());
        withoutMembers(GroupProbe.open(pair, random, "offsets only\t" + "é".repeat(250), topic));
        dynamicMembers(GroupProbe.open(pair, random, "dynamic", topic));
        staticMember(GroupProbe.open(pair, random, "static", topic));
    }

    private static void withoutMembers(GroupProbe probe) throws Exception {
        for (int version : Pair.versions(KafkaApi.FIND_COORDINATOR)) {
            probe.pair()
                    .same(
                            version,
                            side -> version < 4
                                    ? new FindCoordinatorRequestData().setKey(probe.group())
                                    : new FindCoordinatorRequestData().setCoordinatorKeys(List.of(probe.group(), "")));
        }
        probe.describe();
        probe.delete();
        actAs(probe, "stranger", null, 1);
        leave(probe, "stranger", null);
        probe.commit("", null, side -> -1);
        actAs(probe, "stranger", null, 1);
        probe.describe();
        probe.delete();
    }

    private static void dynamicMembers(GroupProbe probe) throws Exception {
        join(probe, 9, "a", request -> request.setMemberId(""));
        int generation = 0;
        for (int version : Pair.versions(KafkaApi.JOIN_GROUP)) {
            join(probe, version, "a", request -> request);
            generation++;
            sync(probe, version % 6, "a", null, generation);
            join(probe, version, "a", request -> request.setGroupId(""));
            join(probe, version, "a", request -> request.setSessionTimeoutMs(version % 2 == 0 ? 5_999 : 1_800_001));
            join(probe, version, "a", request -> request.setProtocolType("other"));
            join(probe, version, "stranger", request -> request);
        }
        join(probe, 9, "a", request -> request);
        probe.describe();
        actAs(probe, "a", null, generation);
        actAs(probe, "a", null, generation + 1);
        probe.commit("", null, side -> -1);
        probe.describe();
        probe.delete();
        secondMember(probe, generation + 1);
        leave(probe, "a", null);
        leave(probe, "b", null);
        probe.describe();
        probe.delete();
    }

    private static void secondMember(GroupProbe probe, int generation) throws Exception {
        Pair pair = probe.pair();
        join(probe, 4, "b", request -> request.setMemberId(""));
        try (WireClient kafka = new WireClient(pair.kafka.servers);
                WireClient lograft = new WireClient(pair.lograft.servers)) {
            Map<Side, WireClient> second = Map.of(pair.kafka, kafka, pair.lograft, lograft);
            for (Side side : second.keySet()) {
                second.get(side).send(joinRequest(probe, side, "b"), 9);
                await().until(() -> side.client
                                .call(heartbeat(probe, side, "a", generation), 4, HeartbeatResponseData.class)
                                .errorCode()
                        != 0);
            }
            probe.describe();
            actAs(probe, "a", null, generation);
            join(probe, 9, "a", request -> request);
            pair.same(
                    ApiKeys.JOIN_GROUP, 9, "follower", side -> second.get(side).receive(ApiMessage.class));
        }
        sync(probe, 5, "a", null, generation + 1);
        sync(probe, 5, "b", null, generation + 1);
        join(probe, 9, "b", request -> request);
    }

    private static void staticMember(GroupProbe probe) throws Exception {
        for (int version = 5; version <= 9; version++) {
            join(
                    probe,
                    version,
                    "v" + version,
                    request -> request.setMemberId("").setGroupInstanceId("i").setProtocolType("connect"));
            sync(probe, 4, "v" + version, "i", 1);
        }
        join(probe, 9, "v5", request -> request.setGroupInstanceId("i").setProtocolType("connect"));
        actAs(probe, "v5", "i", 1);
        actAs(probe, "v9", "other", 1);
        actAs(probe, "v9", "i", 1);
        probe.describe();
        probe.delete();
        leave(probe, "v5", "i");
        leave(probe, "", "i");
        probe.delete();
    }

    private static void actAs(GroupProbe probe, String member, String instance, int generation) throws Exception {
        probe.commit(member, instance, side -> generation);
        for (int version : Pair.versions(KafkaApi.HEARTBEAT)) {
            probe.pair()
                    .same(
                            version,
                            side -> heartbeat(probe, side, member, generation)
                                    .setGroupInstanceId(version >= 3 ? instance : null));
        }
        for (int version : Pair.versions(KafkaApi.SYNC_GROUP)) {
            sync(probe, version, member, instance, generation);
        }
    }

    private static HeartbeatRequestData heartbeat(GroupProbe probe, Side side, String member, int generation) {
        return new HeartbeatRequestData()
                .setGroupId(probe.group())
                .setMemberId(probe.id(side, member))
                .setGenerationId(generation);
    }

    private static JoinGroupRequestData joinRequest(GroupProbe probe, Side side, String member) {
        var request = new JoinGroupRequestData()
                .setGroupId(probe.group())
                .setMemberId(probe.id(side, member))
                .setSessionTimeoutMs(60_000)
                .setRebalanceTimeoutMs(Integer.MAX_VALUE)
                .setProtocolType("consumer");
        byte[] metadata =
                Utils.toArray(ConsumerProtocol.serializeSubscription(new Subscription(List.of(probe.topic()))));
        List.of("range", "other")
                .forEach(name -> request.protocols()
                        .add(new JoinGroupRequestProtocol().setName(name).setMetadata(metadata)));
        return request;
    }

    private static void join(GroupProbe probe, int version, String member, UnaryOperator<JoinGroupRequestData> change)
            throws Exception {
        probe.pair().same(ApiKeys.JOIN_GROUP, version, probe.group() + " by " + member, side -> {
            JoinGroupRequestData request = change.apply(joinRequest(probe, side, member));
            JoinGroupResponseData response = side.client.call(request, version, JoinGroupResponseData.class);
            if (request.memberId().isEmpty()) {
                probe.remember(side, member, response.memberId());
            }
            return response;
        });
    }

    private static void sync(GroupProbe probe, int version, String member, String instance, int generation)
            throws Exception {
        byte[] assignment = new byte[probe.random().nextInt(8)];
        probe.random().nextBytes(assignment);
        probe.pair()
                .same(
                        version,
                        side -> new SyncGroupRequestData()
                                .setGroupId(probe.group())
                                .setMemberId(probe.id(side, member))
                                .setGroupInstanceId(version >= 3 ? instance : null)
                                .setGenerationId(generation)
                                .setProtocolType("consumer")
                                .setProtocolName("range")
                                .setAssignments(List.of(new SyncGroupRequestAssignment()
                                        .setMemberId(probe.id(side, member))
                                        .setAssignment(assignment))));
    }

    private static void leave(GroupProbe probe, String member, String instance) throws Exception {
        for (int version : Pair.versions(KafkaApi.LEAVE_GROUP)) {
            probe.pair().same(version, side -> {
                var request = new LeaveGroupRequestData().setGroupId(probe.group());
                return version < 3
                        ? request.setMemberId(probe.id(side, member))
                        : request.setMembers(List.of(new MemberIdentity()
                                .setMemberId(probe.id(side, member))
                                .setGroupInstanceId(instance)));
            });
        }
    }
}
