package io.lograft.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ChunksTest {

    @Test
    void onlyTheLastChunkMayBeShorterAndNoneIsEmpty() {
        assertEquals(List.of(List.of(1, 2), List.of(3)), Chunks.of(List.of(1, 2, 3), 2));
        assertEquals(List.of(List.of(1, 2)), Chunks.of(List.of(1, 2), 2));
        assertEquals(List.of(), Chunks.of(List.of(), 2));
    }

    @Test
    void chunksDoNotFollowLaterChanges() {
        List<Integer> items = new ArrayList<>(List.of(1, 2));
        List<List<Integer>> chunks = Chunks.of(items, Integer.MAX_VALUE);
        items.clear();
        assertEquals(List.of(List.of(1, 2)), chunks);
    }
}
