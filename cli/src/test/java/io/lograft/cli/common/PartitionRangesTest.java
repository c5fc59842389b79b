package io.lograft.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicPartition;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class PartitionRangesTest {
    @Test
    void neighboursAreOneRange() {
        assertEquals("", PartitionRanges.of(List.of()));
        assertEquals(
                "a:0-2,5 b:3", PartitionRanges.of(List.of(of("a", 0), of("a", 1), of("a", 2), of("a", 5), of("b", 3))));
        assertEquals("a:0 b:1", PartitionRanges.of(List.of(of("a", 0), of("b", 1))));
    }

    @Test
    void tenThousandPartitionsAreStillShort() {
        List<TopicPartition> all =
                IntStream.range(0, 10_000).mapToObj(index -> of("a", index)).toList();
        assertEquals("a:0-9999", PartitionRanges.of(all));
    }

    private static TopicPartition of(String topic, int partition) {
        return new TopicPartition(topic, partition);
    }
}
