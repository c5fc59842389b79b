package io.lograft.cli.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicPartition;
import io.lograft.client.GroupDescription;
import io.lograft.client.GroupMemberDescription;
import io.lograft.client.GroupState;
import io.lograft.client.GroupType;
import io.lograft.diagnostics.lag.GroupPartition;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class GroupReportTest {
    private static final TopicPartition FIRST = new TopicPartition("flights", 0);
    private static final TopicPartition SECOND = new TopicPartition("flights", 1);
    private static final GroupMemberDescription MEMBER = new GroupMemberDescription(
            "m-1", "", "radar\033[2J", "10.0.0.7", "", List.of("flights"), "", List.of(FIRST), List.of(FIRST));
    private static final GroupDescription GROUP = new GroupDescription(
            "radar", GroupState.STABLE, GroupType.CONSUMER, 4, "uniform-sticky", List.of(MEMBER), Map.of());

    @Test
    void whatIsNotKnownIsADashAndNoNameMovesTheCursor() {
        List<GroupPartition> positions =
                List.of(new GroupPartition(FIRST, 10L, 0, 14L, MEMBER), new GroupPartition(SECOND, null, 0, 3L, null));
        assertEquals("""
                group radar: stable, 1 member, epoch 4, assignor uniform-sticky
                TOPIC    PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  CONSUMER-ID  HOST      CLIENT-ID
                flights  0          10              14              4    m-1          10.0.0.7  radar?[2J
                flights  1          -               3               -    -            -         -
                """, printed(out -> GroupReport.print(out, GROUP, positions)));
    }

    @Test
    void lagIsToldInRecordsAndInTime() {
        List<GroupPartition> positions = List.of(
                new GroupPartition(FIRST, 10L, 0, 14L, MEMBER),
                new GroupPartition(SECOND, 3L, 0, 3L, null),
                new GroupPartition(new TopicPartition("flights", 2), 5L, 0, null, null));
        assertEquals("""
                group radar: at least 4 records behind (1 partition has no leader or no valid committed offset), the first unread one was written 2.5 s ago
                TOPIC    PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  BEHIND
                flights  0          10              14              4    2.5 s
                flights  1          3               3               0    -
                flights  2          5               -               -    -
                """, printed(out -> GroupReport.printLag(out, "radar", positions, Map.of(FIRST, 2_500L))));
    }

    @Test
    void anOffsetOutsideTheLogIsExplained() {
        List<GroupPartition> positions =
                List.of(new GroupPartition(FIRST, 50L, 0, 14L, null), new GroupPartition(SECOND, 1L, 6, 8L, null));
        assertEquals("""
                group radar: at least 2 records behind (1 partition has no leader or no valid committed offset)
                TOPIC    PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  BEHIND
                flights  0          50              14              -    -
                flights  1          1               8               2    -
                flights-0: the committed offset is beyond the end of the log; reset the group
                flights-1: 5 offsets were deleted before the group committed them
                """, printed(out -> GroupReport.printLag(out, "radar", positions, Map.of())));
    }

    @Test
    void oneDeletedOffsetIsReportedAsAPossibleLoss() {
        List<GroupPartition> positions = List.of(new GroupPartition(FIRST, 5L, 6, 8L, null));
        assertEquals("""
                group radar: 2 records behind
                TOPIC    PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG  BEHIND
                flights  0          5               8               2    -
                flights-0: 1 offset was deleted before the group committed it; it held a record or a transaction marker
                """, printed(out -> GroupReport.printLag(out, "radar", positions, Map.of())));
    }

    @Test
    void deletedRecordsAreNoLag() {
        assertEquals(
                2,
                GroupPartition.knownLag(List.of(
                        new GroupPartition(FIRST, 1L, 12, 14L, null), new GroupPartition(SECOND, 1L, 3, 3L, null))));
    }

    @Test
    void aMemberHasOneLineHoweverMuchItReads() {
        assertEquals("""
                group radar: stable, 1 member, epoch 4, assignor uniform-sticky
                CONSUMER-ID  HOST      CLIENT-ID  INSTANCE-ID  PARTITIONS  ASSIGNMENT
                m-1          10.0.0.7  radar?[2J  -            1           flights:0
                """, printed(out -> GroupReport.printMembers(out, GROUP)));
    }

    private static String printed(Consumer<PrintStream> report) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        report.accept(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
