package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupPhase;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.KafkaTimeouts;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberRequest.Commit;
import io.lograft.dataplane.api.group.MemberRequest.ConsumerHeartbeat;
import io.lograft.dataplane.api.group.MemberRequest.GroupConfig;
import io.lograft.dataplane.api.group.MemberRequest.Heartbeat;
import io.lograft.dataplane.api.group.MemberRequest.Identity;
import io.lograft.dataplane.api.group.MemberRequest.Settings;
import io.lograft.dataplane.api.group.MemberRequest.Sync;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.RefusedOffset;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.op.ExpireOffsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Offsets are kept for 25 minutes, and checked every 10. Members subscribe to "orders"; the group once read "former" too. */
final class OffsetExpiryTest {
    private static final String ORDERS = KafkaRequests.TOPIC;
    private static final String FORMER = "former";
    private static final Identity NOBODY = new Identity("", "");

    private final GroupWorld world =
            GroupWorld.ready(TestTopics.none().with(ORDERS, 2).with(FORMER, 2));

    @BeforeEach
    void commitInBothTopics() {
        world.limits = new GroupLimits(100, 100, 1 << 20, 25 * 60_000);
        commit(ORDERS, 0);
        commit(FORMER, 0);
        commit(FORMER, 1);
    }

    @Test
    void unlessARetentionIsSetOffsetsExpireOnlyToMakeRoom() {
        world.limits = new GroupLimits(100, 100, 1 << 20, 25 * 60_000, KafkaTimeouts.DEFAULTS, 100, 100, true);
        repeatFor(60, () -> {});
        assertEquals("orders former", topicsWithOffsets());

        world.limits = new GroupLimits(100, 100, 100, 25 * 60_000, KafkaTimeouts.DEFAULTS, 100, 100, true);
        repeatFor(11, () -> {});
        assertEquals("", topicsWithOffsets());
    }

    @ParameterizedTest
    @CsvSource({"consumer, orders", "connect, orders former"})
    void aClassicGroupKeepsWhatItMayStillRead(String protocolType, String kept) {
        Runnable heartbeat = joinClassic(protocolType);

        repeatFor(22, heartbeat);
        assertEquals("orders former", topicsWithOffsets());
        repeatFor(10, heartbeat);
        assertEquals(kept, topicsWithOffsets());
    }

    @Test
    void aPatternKeepsTheOffsetsOfItsTopics() {
        Identity member = new Identity("a", "");
        call(new ConsumerHeartbeat(
                GroupWorld.GROUP,
                member,
                0,
                "test",
                "localhost",
                new Settings(null, 60_000, List.of(), "ord.*", null),
                new GroupConfig(OptionalInt.of(10_000), OptionalInt.empty()),
                List.of()));
        repeatFor(32, () -> {
            GroupImage group = world.committed();
            call(KafkaRequests.heartbeat(member, group.epochOf(group.members().get("a")), null));
        });
        assertEquals("orders", topicsWithOffsets());
    }

    @Test
    void withoutSubscriptionsOneCommitKeepsItsWholeTopic() {
        repeatFor(32, () -> commit(FORMER, 1));
        assertEquals("former", topicsWithOffsets());
        assertEquals(2, world.committed().offsets().size());
    }

    @ParameterizedTest
    @CsvSource({"false, orders former", "true, former"})
    void aGrpcConsumersCommitKeepsAllOffsetsButAResetDoesNot(boolean reset, String kept) {
        List<GroupOffset> offsets = List.of(new GroupOffset(world.topics.partition(FORMER, 1), 2, -1, "", 0));
        GroupReply<List<RefusedOffset>> accepted = new GroupReply<>() {
            @Override
            public void onReply(List<RefusedOffset> refused) {
                assertEquals(List.of(), refused);
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                throw new AssertionError(message);
            }
        };
        if (reset) {
            world.groups.resetOffsets(GroupWorld.GROUP, offsets, accepted);
        } else {
            world.groups.commitOffsets(GroupWorld.GROUP, offsets, accepted);
        }
        repeatFor(32, () -> commit(FORMER, 1));
        assertEquals(kept, topicsWithOffsets());
    }

    @Test
    void nothingExpiresWhileTheClusterCanBeRolledBack() {
        world.topics(world.topics.belowOffsetExpiry());
        repeatFor(32, () -> commit(FORMER, 1));
        assertEquals("orders former", topicsWithOffsets());
    }

    @Test
    void aGroupKeepsAllOffsetsWhileItsGrpcMemberIsAway() {
        SimMember grpc = new SimMember(world, "grpc", "", new GroupSubscription(List.of(ORDERS), ""), new TreeMap<>());
        grpc.start();
        world.scheduler.runUntil("assigned", () -> !grpc.reading().isEmpty(), 1_000);
        grpc.leave();
        world.scheduler.runUntil("empty", () -> world.committed().members().isEmpty(), 60_000);
        joinClassic("consumer");

        assertEquals(GroupPhase.STABLE, world.committed().phase());
        assertEquals(
                List.of(),
                new ExpireOffsets(0, world.topics)
                        .decide(world.image(), Long.MAX_VALUE)
                        .records());
    }

    /** Returns the member's heartbeat. */
    private Runnable joinClassic(String protocolType) {
        Identity member = new Identity(
                call(KafkaRequests.join(NOBODY, protocolType, List.of())).get().memberId(), "");
        var joined = KafkaRequests.send(world, KafkaRequests.join(member, protocolType, List.of()));
        world.scheduler.runFor(3_100);
        int generation = joined.getNow(null).get().generation();
        call(new Sync(GroupWorld.GROUP, member, generation, null, null, Map.of()));
        return () -> call(new Heartbeat(GroupWorld.GROUP, member, generation));
    }

    private void repeatFor(int minutes, Runnable request) {
        for (int i = 0; i < minutes * 12; i++) {
            request.run();
            world.scheduler.runFor(4_950);
        }
    }

    private String topicsWithOffsets() {
        return world.committed().offsets().topics().stream()
                .map(id -> world.topics.topic(id).name())
                .collect(Collectors.joining(" "));
    }

    private void commit(String topic, int partition) {
        GroupOffset offset = new GroupOffset(world.topics.partition(topic, partition), 1, -1, "", 0);
        call(new Commit(GroupWorld.GROUP, NOBODY, -1, true, List.of(offset)));
    }

    private <T> MemberResult<T> call(MemberRequest<T> request) {
        var result = KafkaRequests.send(world, request);
        world.settle();
        return result.getNow(null);
    }
}
