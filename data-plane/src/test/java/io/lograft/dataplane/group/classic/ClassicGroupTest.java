package io.lograft.dataplane.group.classic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.GroupType;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.coordinator.Operation;
import io.lograft.dataplane.coordinator.StateRecord;
import io.lograft.dataplane.group.TestTopics;
import io.lograft.dataplane.group.image.GroupImage;
import io.lograft.dataplane.group.image.GroupStateMachine;
import io.lograft.dataplane.group.image.GroupsImage;
import io.lograft.dataplane.group.op.JoinGroup;
import io.lograft.dataplane.group.op.RemoveMembers;
import io.lograft.proto.group.v1.ClassicProtocol;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Conversations of Kafka's classic protocol, as operations on an image. */
class ClassicGroupTest {
    private static final TestTopics TOPICS = TestTopics.none().with("orders", 2);

    private final GroupStateMachine machine = new GroupStateMachine();
    private GroupsImage image = GroupsImage.EMPTY;

    @Test
    void aLeaderAssignsWhatOnlyMembersUnderstand() {
        assertEquals(ClassicError.NONE, join("a", "range", "sticky"));
        assertEquals(ClassicError.NONE, join("b", "sticky"));
        assertTrue(CompleteClassicJoin.isReady(group()));
        assertTrue(decide(new CompleteClassicJoin("g")));
        assertEquals("sticky", group().record().getClassic().getProtocol());
        assertEquals("a", group().record().getClassic().getLeader());
        int generation = group().record().getTargetEpoch();

        assertEquals(ClassicError.NONE, sync("b", generation, Map.of()));
        assertEquals(ClassicPhase.COMPLETING, ClassicPhase.of(group()));
        assertEquals(ClassicError.NONE, sync("a", generation, Map.of("a", text("0"), "b", text("1"))));
        assertEquals(ClassicPhase.STABLE, ClassicPhase.of(group()));
        assertEquals(text("1"), group().assignments().of("b").classic());
        assertEquals(ClassicError.NONE, heartbeat("b", generation));
    }

    @Test
    void aNewMemberCallsTheOthersToJoinAgain() {
        int first = generationOf("a", "b");
        assertEquals(ClassicError.NONE, join("c", "range"));
        assertEquals(ClassicError.REBALANCE_IN_PROGRESS, heartbeat("a", first));
        assertEquals(ClassicError.REBALANCE_IN_PROGRESS, sync("a", first, Map.of()));
        assertFalse(CompleteClassicJoin.isReady(group()));
        assertEquals(ClassicError.NONE, commit("a", first).error());
        assertEquals(ClassicError.NONE, join("a", "range"));
        // The time is over for b.
        assertTrue(decide(new CompleteClassicJoin("g")));
        assertEquals(Set.of("a", "c"), group().members().ids());
        assertEquals(ClassicError.UNKNOWN_MEMBER_ID, heartbeat("b", first));
        assertEquals(ClassicError.ILLEGAL_GENERATION, commit("a", first).error());
        assertEquals(ClassicError.NONE, commit("a", first + 1).error());
    }

    @Test
    void aFollowerThatComesAgainDisturbsNobodyAndTheLeaderDoes() {
        int first = generationOf("a", "b");
        join("b", "range");
        assertEquals(ClassicError.NONE, heartbeat("a", first));
        join("a", "range");
        assertEquals(ClassicError.REBALANCE_IN_PROGRESS, heartbeat("b", first));
    }

    @Test
    void theGroupGoesOnWithoutWhoLeaves() {
        int first = generationOf("a", "b");
        decide(new RemoveMembers("g", Set.of("a")));
        assertEquals(ClassicError.REBALANCE_IN_PROGRESS, heartbeat("b", first));
        join("b", "range");
        assertTrue(CompleteClassicJoin.isReady(group()));
        assertTrue(decide(new CompleteClassicJoin("g")));
        assertEquals("b", group().record().getClassic().getLeader());
        decide(new RemoveMembers("g", Set.of("b")));
        assertEquals(ClassicPhase.EMPTY, ClassicPhase.of(group()));
    }

    @Test
    void onlyWhoUnderstandsTheOthersMayJoin() {
        generationOf("a");
        assertEquals(ClassicError.INCONSISTENT_GROUP_PROTOCOL, join("b", "exotic"));
        assertEquals(
                ErrorCode.INVALID_REQUEST,
                decide(new JoinGroup(start("c"), GroupLimits.DEFAULTS)).error());
        decide(new RemoveMembers("g", Set.of("a")));
        assertEquals(
                ErrorCode.NONE,
                decide(new JoinGroup(start("c"), GroupLimits.DEFAULTS)).error());
        assertEquals(GroupType.CONSUMER, group().type());
        assertEquals(ClassicError.INCONSISTENT_GROUP_PROTOCOL, join("a", "range"));
    }

    // -- the group

    private int generationOf(String... members) {
        for (String member : members) {
            join(member, "range");
        }
        for (String member : members) {
            join(member, "range");
        }
        assertTrue(decide(new CompleteClassicJoin("g")));
        int generation = group().record().getTargetEpoch();
        sync(members[0], generation, Map.of());
        return generation;
    }

    private GroupImage group() {
        return image.group("g");
    }

    private ClassicError join(String member, String... protocols) {
        List<ClassicProtocol> spoken = List.of(protocols).stream()
                .map(name -> ClassicProtocol.newBuilder()
                        .setName(name)
                        .setMetadata(text(member))
                        .build())
                .toList();
        return decide(new JoinClassicGroup(start(member), "consumer", spoken, GroupLimits.DEFAULTS));
    }

    private ClassicError sync(String member, int generation, Map<String, ByteString> assignments) {
        return decide(new SyncClassicGroup("g", member, generation, assignments));
    }

    private ClassicError heartbeat(String member, int generation) {
        return decide(new HeartbeatClassic("g", member, generation));
    }

    private CommitClassicOffsets.Reply commit(String member, int generation) {
        GroupOffset offset = new GroupOffset(TOPICS.partition("orders", 0), 5, -1, "", 0);
        return decide(new CommitClassicOffsets("g", member, generation, List.of(offset), TOPICS));
    }

    private <T> T decide(Operation<GroupsImage, T> operation) {
        Decision<StateRecord, T> decision = operation.decide(image, 1_000);
        decision.records().forEach(record -> image = machine.apply(image, record, 1_000));
        return decision.reply();
    }

    private static MemberStart start(String member) {
        return new MemberStart(
                "g", member, false, "", "", "", "", new GroupSubscription(List.of(), ""), "", 10_000, 60_000);
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
