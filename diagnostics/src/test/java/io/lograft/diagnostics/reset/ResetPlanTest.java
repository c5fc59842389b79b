package io.lograft.diagnostics.reset;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicPartition;
import io.lograft.client.OffsetAndTimestamp;
import io.lograft.diagnostics.lag.GroupPartition;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ResetPlanTest {
    private static final TopicPartition PARTITION = new TopicPartition("flights", 2);
    private static final GroupPartition AT_100 = new GroupPartition(PARTITION, 100L, 40, 250L, null);

    @ParameterizedTest
    @CsvSource({
        "EARLIEST, 0, 40, 210, false",
        "LATEST, 0, 250, 0, false",
        "OFFSET, 40, 40, 210, false",
        "OFFSET, 250, 250, 0, false",
        "OFFSET, 39, 40, 210, true",
        "OFFSET, 251, 250, 0, true",
        "SHIFT, 10, 110, 140, false",
        "SHIFT, -60, 40, 210, false",
        "SHIFT, -61, 40, 210, true",
        "SHIFT, 9223372036854775807, 250, 0, true",
        "SHIFT, -9223372036854775808, 40, 210, true"
    })
    void theNewOffsetIsTheNearestInTheLog(ResetTarget.Kind kind, long number, long to, long lag, boolean clipped) {
        assertEquals(
                new OffsetMove(PARTITION, 100L, to, lag, clipped),
                ResetPlan.move(AT_100, new ResetTarget(kind, number), Map.of()));
    }

    @Test
    void aTimeSelectsItsFirstRecordOrElseTheEnd() {
        ResetTarget time = ResetTarget.time(5_000);
        assertEquals(
                new OffsetMove(PARTITION, 100L, 70, 180, false),
                ResetPlan.move(AT_100, time, Map.of(PARTITION, new OffsetAndTimestamp(70, 5_001))));
        assertEquals(new OffsetMove(PARTITION, 100L, 250, 0, false), ResetPlan.move(AT_100, time, Map.of()));
    }

    @Test
    void aLogThatIsDeletedBeyondItsReportedEndHasOneOffset() {
        GroupPartition position = new GroupPartition(PARTITION, null, 9, 7L, null);
        assertEquals(
                new OffsetMove(PARTITION, null, 9, 0, false), ResetPlan.move(position, ResetTarget.LATEST, Map.of()));
    }

    @Test
    void aPartitionWithoutALeaderIsRefused() {
        GroupPartition position = new GroupPartition(PARTITION, 100L, 0, null, null);
        LograftException refusal =
                assertThrows(LograftException.class, () -> ResetPlan.move(position, ResetTarget.EARLIEST, Map.of()));
        assertEquals(ErrorCode.NO_LEADER, refusal.code());
    }
}
