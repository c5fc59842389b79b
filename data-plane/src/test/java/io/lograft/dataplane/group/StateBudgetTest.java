package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.group.image.GroupsImage;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StateBudgetTest {
    private final Conversation talk =
            new Conversation(TestTopics.none().with("t", 2).withMany("many", 1_000));
    private final GroupWorld world = talk.world;

    @Test
    void aFullNodeRefusesOnlyTheOffsetsThatGrow() {
        Conversation.Speaker a = joined("a");
        a.commit(talk.offset("t", 0, 1));
        talk.heard();
        limit(1);
        a.commit(talk.offset("t", 0, 2), talk.offset("t", 1, 2));
        a.commit(new GroupOffset(world.topics.partition("t", 0), 3, 0, "more", 0));
        assertEquals(List.of("a: committed but t 1 THROTTLED", "a: committed but t 0 THROTTLED"), talk.heard());
        assertEquals(
                List.of(2L),
                world.committed().offsets().all().stream()
                        .map(GroupOffset::offset)
                        .toList());
    }

    @Test
    void aFullNodeAdmitsAReconnectButNoNewMember() {
        joined("a").says.disconnected();
        limit(1);
        talk.join("a", "t");
        talk.join("b", "t");
        assertEquals(List.of("a: joined", "a: #1 t 0,1", "b: ended, THROTTLED"), talk.heard());
    }

    @Test
    void aFullNodeReassignsThePartitionsOfAMemberThatLeft() {
        Conversation.Speaker a = talk.join("a", "many0");
        talk.heard();
        talk.join("b", "many0");
        talk.heard();
        limit(1);
        a.says.leave();
        assertTrue(talk.heard().contains("b: #2 many0 0"));
    }

    @Test
    void aLargerSubscriptionIsRefused() {
        Conversation.Speaker a = joined("a");
        limit(20_000);
        a.subscribe(IntStream.range(0, 1_000).mapToObj(i -> "absent" + i).toArray(String[]::new));
        assertEquals(List.of("a: ended, THROTTLED"), talk.heard());
    }

    @Test
    void aLargeAssignmentWaitsForMemory() {
        limit(100_000);
        talk.join(GroupWorld.start("a", "", new GroupSubscription(List.of(), "many.*")));
        assertEquals(List.of("a: joined"), talk.heard());
        limit(1 << 20);
        talk.heardWithin(1_500);
        assertEquals(1_000, world.committed().assignments().of("a").assigned().size());
    }

    @Test
    void changesInFlightCountAndExistingGroupsKeepAReserve() {
        limit(100_000);
        IntStream.range(0, 1_000).forEach(i -> commit("g" + i, 0));
        List<String> answers = talk.heard();
        assertEquals("g0: []", answers.get(0));
        assertTrue(answers.get(999).matches("g999: THROTTLED.*group.state.bytes.max=100000.*"), answers.get(999));
        assertEquals(89, world.groups.stateBytes() / 1_000);
        commit("g0", 1);
        assertEquals(List.of("g0: []"), talk.heard());
    }

    @Test
    void followerImagesCountUntilTheirReplicaCloses() {
        commit("g0", 0);
        talk.heard();
        limit(3 * world.groups.stateBytes());
        world.groups.onReplicaImage(7, world.image());
        commit("g1", 0);
        assertTrue(talk.heard().get(0).contains("THROTTLED"));
        world.groups.onReplicaImage(7, GroupsImage.EMPTY);
        commit("g1", 0);
        assertEquals(List.of("g1: []"), talk.heard());
    }

    @Test
    void fiveThousandSmallGroupsFitSixteenMebibytes() {
        limit(16 << 20);
        List<Conversation.Speaker> members = IntStream.range(0, 5_000)
                .mapToObj(i -> talk.join(new MemberStart(
                        "group-" + i,
                        new UUID(0, i).toString(),
                        false,
                        "",
                        "billing",
                        "/10.0.0.7:50000",
                        "",
                        new GroupSubscription(List.of("t"), ""),
                        "",
                        0,
                        0)))
                .toList();
        talk.heardWithin(1_000);
        members.forEach(member -> member.commit(talk.offset("t", 0, 1), talk.offset("t", 1, 1)));
        assertEquals(
                5_000,
                talk.heardWithin(1_000).stream()
                        .filter(line -> line.endsWith(": committed"))
                        .count());
    }

    private Conversation.Speaker joined(String member) {
        Conversation.Speaker speaker = talk.join(member, "t");
        talk.heard();
        return speaker;
    }

    private void commit(String group, int partition) {
        world.groups.commitOffsets(group, List.of(talk.offset("t", partition, 1)), talk.answer(group));
    }

    private void limit(long bytes) {
        world.limits = new GroupLimits(100, 20_000, bytes, 1_000_000);
    }
}
