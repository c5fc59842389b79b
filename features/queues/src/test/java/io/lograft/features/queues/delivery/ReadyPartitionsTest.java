package io.lograft.features.queues.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadyPartitionsTest {
    private static TopicIdPartition partition(int index) {
        return new TopicIdPartition(new TopicId(1, 1), index);
    }

    @Test
    void aNewPartitionGoesFirstOnlyOnce() {
        ReadyPartitions ready = new ReadyPartitions();
        List.of(0, 1, 2).forEach(index -> ready.add(partition(index)));
        ready.addNew(partition(2));
        ready.add(partition(2));
        assertEquals(3, ready.size());

        List<Integer> order = new ArrayList<>();
        for (int turn = 0; turn < 6; turn++) {
            TopicIdPartition next = ready.poll();
            order.add(next.partition());
            ready.add(next);
        }
        assertEquals(List.of(2, 0, 1, 2, 0, 1), order);
    }
}
