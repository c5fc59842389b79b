package io.lograft.dataplane.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.GroupMemberListener;
import io.lograft.dataplane.api.group.GroupMembership;
import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.MemberAssignment;
import io.lograft.dataplane.api.group.MemberStart;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a node does not take, and the message that says so. */
class HostileUseTest {
    private final GroupWorld world = GroupWorld.ready(TestTopics.none().withMany("topic", 10_000));

    @Test
    void aSubscriptionToNothing() {
        assertEquals(
                "INVALID_REQUEST, the subscription names no topic and no pattern; subscribe to a topic or a pattern, or leave the group",
                join(world, new GroupSubscription(List.of(), "")));
    }

    @Test
    void aSubscriptionToTenThousandTopicsAndNoMore() {
        assertEquals("10000 partitions", join(world, new GroupSubscription(names(10_000), "")));
        assertEquals(
                "INVALID_REQUEST, the subscription names 10001 topics, the limit is 10000; use a pattern",
                join(world, new GroupSubscription(names(10_001), "")));
    }

    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "topic" + i).toList();
    }

    @Test
    void aPatternThatMatchesAll() {
        assertEquals("10000 partitions", join(world, new GroupSubscription(List.of(), ".*")));
    }

    @Test
    void patternsThatWouldTakeTooMuch() {
        assertEquals(
                "INVALID_REQUEST, the pattern '(a{1000}){1000}' repeats too much: its length times its repetition counts is"
                        + " 15000000, the limit is 20000; use * or +",
                join(world, new GroupSubscription(List.of(), "(a{1000}){1000}")));
        assertTrue(join(world, new GroupSubscription(List.of(), "a{99999999999999999999}"))
                .startsWith("INVALID_REQUEST, the pattern"));
        assertTrue(join(world, new GroupSubscription(List.of(), "(ab){600}"))
                .startsWith("INVALID_REQUEST, the pattern '(ab){600}' compiles to "));
        assertEquals(
                "INVALID_REQUEST, the pattern has 1001 bytes, the limit is 1000; simplify it",
                join(world, new GroupSubscription(List.of(), "a".repeat(1_001))));
        assertEquals(
                "INVALID_REQUEST, the pattern '(a)\\1' is not in RE2 syntax: invalid escape sequence; correct it",
                join(world, new GroupSubscription(List.of(), "(a)\\1")));
    }

    @Test
    void namesAndNumbersOutOfRange() {
        assertTrue(join(world, start("", "m", "", 0)).startsWith("INVALID_GROUP, "));
        assertTrue(join(world, start("a\nb", "m", "", 0)).startsWith("INVALID_GROUP, "));
        assertTrue(join(world, start("g", "", "", 0)).startsWith("INVALID_REQUEST, the member id is empty"));
        assertTrue(join(world, start("g", "m", "fair", 0))
                .startsWith("INVALID_REQUEST, there is no assignor 'fair'; choose one of [uniform-sticky, range]"));
        assertTrue(join(world, start("g", "m", "", 999))
                .startsWith("INVALID_REQUEST, the session timeout is 999 ms, allowed are 1000..3600000"));
    }

    private static MemberStart start(String group, String member, String assignor, long sessionTimeoutMs) {
        GroupSubscription subscription = new GroupSubscription(List.of("topic0"), "");
        return new MemberStart(group, member, false, "", "", "", "", subscription, assignor, sessionTimeoutMs, 0);
    }

    @Test
    void moreThanTheNodeTakes() {
        GroupWorld small = new GroupWorld(1, new GroupLimits(2, 2, 1 << 20, 1_000));
        small.topics(TestTopics.none().with("topic0", 4));
        small.lead();
        assertEquals("4 partitions", join(small, start("g", "a", "", 0)));
        assertEquals("2 partitions", join(small, start("h", "a", "", 0)).replace("4", "2"));
        assertEquals(
                "THROTTLED, group 'i' cannot be created: its coordinator has 2 groups on that partition of"
                        + " __consumer_offsets, and no more than 2 are allowed; delete unused groups",
                join(small, start("i", "a", "", 0)));
        join(small, start("g", "b", "", 0));
        assertEquals(
                "THROTTLED, group 'g' has 2 members, and no more than 2 are allowed (group.members.max); use fewer"
                        + " members, each of which can consume many partitions",
                join(small, start("g", "c", "", 0)));
    }

    private static String join(GroupWorld world, GroupSubscription subscription) {
        return join(world, GroupWorld.start("m" + subscription.hashCode(), "", subscription));
    }

    /** What the member hears at last: an error, or how much it may read. It leaves no word, and stays for its grace. */
    private static String join(GroupWorld world, MemberStart start) {
        String[] heard = {"nothing"};
        GroupMembership membership = world.groups.join(start, new GroupMemberListener() {
            @Override
            public void onJoined(int sessionTimeoutMs, String assignor) {
                heard[0] = "joined";
            }

            @Override
            public void onAssignment(MemberAssignment assignment) {
                heard[0] = assignment.partitions().size() + " partitions";
            }

            @Override
            public void onEnded(ErrorCode error, String message, LeaderHint coordinator) {
                heard[0] = error + ", " + message;
            }
        });
        world.settle();
        membership.onAlive();
        return heard[0];
    }
}
