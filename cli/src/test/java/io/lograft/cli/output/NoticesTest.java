package io.lograft.cli.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class NoticesTest {
    private final List<String> lines = new ArrayList<>();
    private long nowMs;

    @Test
    void tenThousandWaitingPartitionsTakeAFewLines() {
        WaitNotices notices = new WaitNotices(lines::add, () -> nowMs);
        for (int partition = 0; partition < 10_000; partition++) {
            nowMs += 2;
            notices.onWaiting(new TopicPartition("many", partition), 5_000, "no leader");
        }
        assertEquals(4, lines.size());
        assertTrue(lines.get(3).endsWith("(7499 similar messages omitted)"), lines::toString);
    }

    @Test
    void aStallIsReportedButASteadyFlowIsNot() {
        BacklogNotices notices = new BacklogNotices(lines::add, () -> nowMs);
        for (int second = 0; second < 60; second++) {
            nowMs += 1_000;
            notices.update(Math.min(second, 45), second + 2L);
        }
        assertEquals(List.of("waiting for the cluster: 45 of 56 records sent are acknowledged"), lines);
    }
}
