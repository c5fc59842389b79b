package io.lograft.cli.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicId;
import io.lograft.client.PartitionDescription;
import io.lograft.client.TopicDescription;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicReportTest {
    @Test
    void partitionsWithDifferentNumbersOfReplicasAreReportedAsARange() {
        assertEquals("2 partitions, 2 to 3 replicas each", size(List.of(2, 3), List.of(1, 2, 3)));
        assertEquals("2 partitions, 2 replicas each", size(List.of(2, 3), List.of(1, 2)));
    }

    private static String size(List<Integer> first, List<Integer> second) {
        return TopicReport.size(new TopicDescription(
                "t", new TopicId(1, 1), List.of(partition(0, first), partition(1, second)), Map.of()));
    }

    private static PartitionDescription partition(int index, List<Integer> replicas) {
        return new PartitionDescription(index, 2, 0, 0, replicas, replicas, List.of(), List.of(), List.of());
    }
}
