package io.lograft.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class EditDistanceTest {
    @Test
    void eachInsertionDeletionSubstitutionAndSwapCountsOnce() {
        assertEquals(0, EditDistance.between("abc", "abc"));
        assertEquals(1, EditDistance.between("abc", "abxc"));
        assertEquals(1, EditDistance.between("abc", "ac"));
        assertEquals(1, EditDistance.between("abc", "abx"));
        assertEquals(1, EditDistance.between("abc", "acb"));
        assertEquals(3, EditDistance.between("", "abc"));
    }
}
