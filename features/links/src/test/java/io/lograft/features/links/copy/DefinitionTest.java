package io.lograft.features.links.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class DefinitionTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            abc;3
            ab{3};4
            (ab){2,5}c;11
            (a{10}){10};100
            a{4}|b{4};9
            [{(]{2};8
            \\({3};6
            """)
    void aRepetitionMultipliesOnlyWhatItRepeats(String pattern, long size) {
        assertEquals(size, PatternSize.of(pattern));
    }

    @ParameterizedTest
    @ValueSource(strings = {"((a{1000}){1000}){1000}", "((a?){1000}){100}"})
    void aPatternThatWouldExhaustTheHeapOrTheStackIsRefused(String pattern) {
        LograftException refused = assertThrows(
                LograftException.class,
                () -> assertTrue(Definition.topics(pattern).test("a")));

        assertEquals(ErrorCode.INVALID_CONFIG, refused.code());
    }

    @Test
    void aLongListOfTopicsIsAccepted() {
        String pattern =
                IntStream.range(0, 500).mapToObj(i -> "t" + i + "-\\d{4}").collect(Collectors.joining("|"));

        assertTrue(Definition.topics(pattern).test("t499-2027"));
    }
}
