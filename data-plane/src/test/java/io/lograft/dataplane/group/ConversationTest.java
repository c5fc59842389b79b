package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberStart;
import io.lograft.dataplane.group.Conversation.Speaker;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Typical conversations between members and their coordinator. */
class ConversationTest {
    private final Conversation talk =
            new Conversation(TestTopics.none().with("orders", 4).with("payments", 2));

    @Test
    void aPartitionMovesOnlyOnceItIsReleased() {
        Speaker anna = talk.join("anna", "orders");
        assertEquals(List.of("anna: joined", "anna: #1 orders 0,1,2,3"), talk.heard());
        anna.says.released(1);
        anna.commit(talk.offset("orders", 2, 20), talk.offset("orders", 3, 30));
        assertEquals(List.of("anna: committed"), talk.heard());

        Speaker ben = talk.join("ben", "orders");
        assertEquals(List.of("ben: joined", "ben: #1 nothing", "anna: #2 orders 0,1"), talk.heard());
        ben.says.released(1);
        anna.commit(talk.offset("orders", 3, 33));
        anna.says.released(2);
        anna.commit(talk.offset("orders", 3, 34));
        assertEquals(
                List.of(
                        "anna: committed",
                        "ben: #2 orders 2,3, from 20, from 33",
                        "anna: committed but orders 3 NOT_ASSIGNED"),
                talk.heard());
    }

    @Test
    void whoGetsAPartitionBackGoesOnFromItsLastCommit() {
        Speaker anna = talk.join("anna", "orders");
        talk.heard();
        anna.commit(talk.offset("orders", 3, 30));
        Speaker ben = talk.join("ben", "orders");
        talk.heard();
        ben.says.leave();
        assertEquals(List.of("ben: ended, NONE"), talk.heard(), "nothing is given back that is still being committed");
        talk.world.partition.commitDelayMs(10);
        anna.commit(talk.offset("orders", 3, 37));
        anna.says.released(2);
        assertEquals(List.of("anna: #3 orders 0,1,2,3, from 37", "anna: committed"), talk.heard());
    }

    @Test
    void aRefusedChangeHarmsNoMemberThatIsQuiet() {
        Speaker anna = talk.join("anna", "orders");
        talk.heard();
        anna.says.released(1);
        talk.world.partition.refuseAppends(ErrorCode.NOT_ENOUGH_REPLICAS);
        talk.join("ben", "orders");
        assertEquals(List.of("ben: ended, NOT_ENOUGH_REPLICAS"), talk.heard());
        talk.world.partition.refuseAppends(ErrorCode.NONE);
        assertEquals(List.of(), talk.heardWithin(9_000), "its session lasts 10 s");
        anna.commit(talk.offset("orders", 0, 1));
        assertEquals(List.of("anna: committed"), talk.heard());
    }

    @Test
    void whoLeavesMakesRoomAtOnce() {
        Speaker anna = talk.join("anna", "orders");
        talk.heard();
        anna.says.released(1);
        Speaker ben = talk.join("ben", "orders");
        talk.heard();
        anna.says.leave();
        assertEquals(List.of("anna: ended, NONE", "ben: #2 orders 0,1,2,3"), talk.heard());
        anna.commit(talk.offset("orders", 0, 1));
        ben.says.leave();
        assertEquals(List.of("anna: not committed, NONE", "ben: ended, NONE"), talk.heard());
    }

    @Test
    void aBrokenConnectionHasAShortGrace() {
        Speaker anna = talk.join("anna", "orders");
        talk.heard();
        anna.says.released(1);
        Speaker ben = talk.join("ben", "orders");
        talk.heard();
        anna.says.released(2);
        ben.says.released(1);
        assertEquals(List.of("ben: #2 orders 2,3"), talk.heard());
        anna.says.disconnected();
        assertEquals(List.of(), talk.heardWithin(390));
        assertEquals(List.of("ben: #3 orders 0,1,2,3"), talk.heardWithin(50));
    }

    @Test
    void whoComesBackInTimeKeepsWhatItHad() {
        Speaker anna = talk.join("anna", "orders");
        talk.heard();
        anna.commit(talk.offset("orders", 1, 7));
        anna.says.disconnected();
        talk.heardWithin(300);
        talk.join(resuming("anna"));
        assertEquals(List.of("anna: joined", "anna: #1 orders 0,1,2,3, from 7"), talk.heard());
        assertEquals(List.of(), talk.heardWithin(5_000));
    }

    @Test
    void whoComesBackTooLateIsUnknown() {
        talk.join("anna", "orders").says.disconnected();
        talk.heardWithin(1_000);
        talk.join(resuming("anna"));
        assertEquals(List.of("anna: ended, UNKNOWN_MEMBER"), talk.heard());
    }

    @Test
    void aSilentMemberIsOutAfterItsSessionTimeout() {
        Speaker anna = talk.join("anna", "orders");
        assertEquals(List.of("anna: joined", "anna: #1 orders 0,1,2,3"), talk.heardWithin(9_000));
        anna.says.onAlive();
        assertEquals(List.of(), talk.heardWithin(9_900));
        assertEquals(List.of("anna: ended, UNKNOWN_MEMBER"), talk.heardWithin(200));
    }

    @Test
    void aRestartWithTheSameInstanceIdMovesNothing() {
        Speaker anna = talk.join(GroupWorld.start("anna-1", "place 1", "orders"));
        talk.join(GroupWorld.start("ben", "place 2", "orders"));
        talk.heard();
        anna.says.released(2);
        anna.says.disconnected();
        talk.heardWithin(5_000);
        talk.join(GroupWorld.start("anna-2", "place 1", "orders"));
        assertEquals(List.of("anna-2: joined", "anna-2: #1 orders 0,2"), talk.heard());
        talk.join(resuming("anna-1"));
        assertEquals(List.of("anna-1: ended, UNKNOWN_MEMBER"), talk.heard());
    }

    @Test
    void twoProcessesCannotHaveOneInstanceId() {
        talk.join(GroupWorld.start("anna", "place 1", "orders"));
        talk.join(GroupWorld.start("twin", "place 1", "orders"));
        assertEquals(
                List.of("twin: ended, INSTANCE_ID_IN_USE", "anna: joined", "anna: #1 orders 0,1,2,3"),
                talk.heard().stream()
                        .sorted((a, b) -> a.startsWith("twin") ? -1 : b.startsWith("twin") ? 1 : 0)
                        .toList());
    }

    @Test
    void whoNeverReleasesIsOut() {
        Speaker anna = talk.join("anna", "orders");
        talk.heard();
        anna.says.released(1);
        Speaker ben = talk.join("ben", "orders");
        talk.heard();
        for (int i = 0; i < 59; i++) {
            anna.says.onAlive();
            ben.says.onAlive();
            assertEquals(List.of(), talk.heardWithin(1_000));
        }
        anna.says.onAlive();
        ben.says.onAlive();
        assertEquals(List.of("anna: ended, UNKNOWN_MEMBER", "ben: #2 orders 0,1,2,3"), talk.heardWithin(1_000));
    }

    @Test
    void aChangeOfCoordinatorMovesNothing() {
        Speaker anna = talk.join("anna", "orders");
        talk.join("ben", "orders");
        talk.heard();
        anna.says.released(1);
        anna.says.released(2);
        talk.heard();
        talk.world.endLeadership();
        assertEquals(List.of("anna: ended, NOT_COORDINATOR", "ben: ended, NOT_COORDINATOR"), talk.heard());
        talk.world.lead();
        talk.heardWithin(5_000);
        talk.join(resuming("anna"));
        talk.join(resuming("ben"));
        assertEquals(List.of("anna: joined", "anna: #1 orders 0,2", "ben: joined", "ben: #1 orders 1,3"), talk.heard());
    }

    @Test
    void subscriptionsFollowTheTopics() {
        talk.join("anna", "orders", "shipments");
        talk.join(GroupWorld.start("ben", "", new GroupSubscription(List.of(), "pay.*|ship.*|__.*")));
        assertEquals(
                List.of("anna: joined", "ben: joined", "anna: #1 orders 0,1,2,3", "ben: #1 payments 0,1"),
                talk.heard().stream()
                        .sorted((a, b) -> Boolean.compare(a.contains("#"), b.contains("#")))
                        .toList());
        talk.world.topics(talk.world.topics.with("shipments", 2));
        assertEquals(List.of("ben: #2 payments 0,1; shipments 0,1, from 0, from 0"), talk.heard());
        talk.world.topics(talk.world.topics.with("payments", 3));
        assertEquals(List.of("ben: #3 payments 0,1,2; shipments 0,1, from 0"), talk.heard());
    }

    @Test
    void anotherSubscriptionTakesEffectAtOnce() {
        Speaker anna = talk.join("anna", "orders");
        talk.heard();
        anna.says.released(1);
        anna.subscribe("payments");
        assertEquals(List.of("anna: #2 payments 0,1"), talk.heard());
        anna.subscribe();
        assertEquals(List.of("anna: ended, INVALID_REQUEST"), talk.heard());
    }

    @Test
    void offsetsGoWithTheirTopic() {
        Speaker anna = talk.join("anna", "orders", "payments");
        talk.heard();
        anna.commit(talk.offset("orders", 0, 5), talk.offset("payments", 0, 6));
        talk.heard();
        var orders = talk.world.topics.partition("orders", 0);
        talk.world.topics(talk.world.topics.without("orders"));
        talk.heard();
        assertEquals(1, talk.world.committed().offsets().size());
        assertEquals(null, talk.world.committed().offsets().get(orders));
    }

    @Test
    void whatIsAskedFromOutside() {
        talk.world.groups.commitOffsets("orders", List.of(talk.offset("orders", 0, 5)), talk.answer("set"));
        talk.world.groups.list(talk.answer("list"));
        assertEquals(List.of("list: []", "set: []"), talk.heard());
        talk.world.groups.list(talk.answer("list"));
        Speaker anna = talk.join("anna", "orders");
        talk.world.groups.delete("orders", talk.answer("delete"));
        assertEquals(
                List.of(
                        "list: [GroupSummary[group=orders, phase=EMPTY, type=CONSUMER, protocolType=consumer, members=0]]",
                        "anna: joined",
                        "delete: GROUP_NOT_EMPTY, group 'orders' has 1 members; stop them first",
                        "anna: #1 orders 0,1,2,3, from 5"),
                talk.heard());
        anna.says.leave();
        talk.world.groups.delete("orders", talk.answer("delete"));
        talk.world.groups.delete("orders", talk.answer("again"));
        assertEquals(
                List.of(
                        "anna: ended, NONE",
                        "delete: done",
                        "again: UNKNOWN_GROUP, there is no group 'orders' here; check the spelling, or list the groups"),
                talk.heard());
    }

    @Test
    void aNodeThatDoesNotCoordinateSaysSo() {
        talk.world.endLeadership();
        talk.join("anna", "orders");
        assertEquals(List.of("anna: ended, NOT_COORDINATOR"), talk.heard());
        talk.world.groups.delete("orders", talk.answer("delete"));
        assertEquals(
                1,
                talk.heard().stream()
                        .filter(line -> line.contains(ErrorCode.NOT_COORDINATOR.name()))
                        .count());
    }

    private static MemberStart resuming(String member) {
        MemberStart start = GroupWorld.start(member, "", "orders");
        return new MemberStart(start.group(), member, true, "", "", "", "", start.subscription(), "", 0, 0);
    }
}
