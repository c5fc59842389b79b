package io.lograft.sql.function.library;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ContainersTest {
    @Test
    void aNullArrayOrMapAddsNothingAndTheLaterValueWins() {
        assertEquals(List.of(1), Containers.arrayConcat(null, List.of(1)));
        assertNull(Containers.arrayConcat(null, null));
        assertEquals(Map.of("a", 2, "b", 1), Containers.mapUnion(Map.of("a", 1, "b", 1), Map.of("a", 2)));
    }

    @Test
    void elementsAreComparedByContent() {
        assertTrue(Containers.arrayContains(List.of(new byte[] {1}), new byte[] {1}));
        assertFalse(Containers.arrayContains(List.of(1), null));
        assertFalse(Containers.arrayContains(null, 1));
    }

    @Test
    void setOperationsDropDuplicatesAndKeepTheFirstArraysOrder() {
        assertEquals(Arrays.asList(3, null), Containers.arrayExcept(Arrays.asList(3, 1, 3, null), List.of(1)));
        assertEquals(List.of(3, 1), Containers.arrayIntersect(List.of(3, 2, 1, 3), List.of(1, 3)));
    }

    @Test
    void aSliceIncludesBothEndsAndCountsFromOne() {
        assertEquals(List.of("b", "c"), Containers.slice(List.of("a", "b", "c", "d"), 2L, 3L));
        assertThrows(IndexOutOfBoundsException.class, () -> Containers.slice(List.of("a"), 0L, 1L));
    }

    @Test
    void aCubeHasEachCombinationOnceAndUpTo16Elements() {
        assertEquals(
                "[[null, null], [null, 2], [1, null], [1, 2]]",
                Containers.cube(List.of(1, 2)).toString());
        assertEquals(
                "[[null, null], [1, null]]",
                Containers.cube(Arrays.asList(1, null)).toString());
        assertEquals(65_536, Containers.cube(Collections.nCopies(16, 1)).size());
        assertThrows(IllegalArgumentException.class, () -> Containers.cube(Collections.nCopies(17, 1)));
    }
}
