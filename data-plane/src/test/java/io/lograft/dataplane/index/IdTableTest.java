package io.lograft.dataplane.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class IdTableTest {
    private final IdPages memory = new IdPages(2 << 20);
    private final IdTable table = new IdTable(memory);

    @Test
    void aFullTableRefusesNewIdsAndForgetsNone() {
        int count = fill(table, 0);

        assertTrue(count > 40_000, count + " IDs");
        assertTrue(memory.usedBytes() <= memory.bytesMax() * 3 / 4);
        for (int i = 0; i < count; i++) {
            assertEquals(new MessageId.Holder(i, -i), table.find(id(i), 0));
        }
        assertNull(table.find(id(count), 0));
    }

    @Test
    void aBusyPartitionLeavesRoomForASmallOneAndForANewLeader() {
        fill(table, 0);

        assertTrue(new IdTable(memory).reserve(100, 0, 0, false));
        assertTrue(table.reserve(1_000, 100_000, 0, true));
    }

    @Test
    void expiredIdsAreUnknownAndFreeTheirMemory() {
        fill(table, 100);
        assertNotNull(table.find(id(0), 100));
        assertNull(table.find(id(0), 101));

        table.expire(101);

        assertEquals(0, memory.usedBytes());
        assertEquals(fill(table, 200), count(200));
    }

    @Test
    void aTruncatedIdCanBeStoredAgain() {
        table.reserve(3, 0, 0, false);
        table.add(id(0), 0, 0, 0);
        table.add(id(1), 0, 1, 0);

        table.truncateTo(1);

        assertEquals(new MessageId.Holder(0, 0), table.find(id(0), 0));
        assertNull(table.find(id(1), 0));
        table.add(id(1), 7, 5, 0);
        assertEquals(new MessageId.Holder(5, 7), table.find(id(1), 0));
    }

    private int count(long second) {
        int count = 0;
        while (table.find(id(count), second) != null) {
            count++;
        }
        return count;
    }

    private static int fill(IdTable target, long second) {
        int count = 0;
        for (; target.reserve(1, count, 0, false); count++) {
            target.add(id(count), -count, count, second);
        }
        return count;
    }

    private static MessageId id(int number) {
        return new MessageId(number * 0x9E3779B97F4A7C15L | 1, number);
    }
}
