package io.lograft.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class ScheduleTest {
    private static final long START_MS = 30_000;

    private final Schedule usual =
            CommandLine.populateCommand(new CompareCommand()).schedule();

    private static String turns(int block) {
        return IntStream.range(0, 4)
                .mapToObj(turn -> String.join("", Schedule.order(List.of("A", "B"), block, turn)))
                .collect(Collectors.joining(" "));
    }

    private long beforePairsMs() {
        return START_MS + 2 * usual.warmUpTurns() * usual.sliceMs();
    }

    private int pairsOfBlock(long pairMs) {
        int pairs = 0;
        while (usual.continues(pairs, beforePairsMs() + pairs * pairMs, pairs * pairMs)) {
            pairs++;
        }
        return pairs;
    }

    @Test
    void theSidesAlternateAndTheSecondBlockMirrorsTheFirst() {
        assertEquals("AB BA AB BA", turns(0));
        assertEquals("BA AB BA AB", turns(1));
    }

    @Test
    void allPairsFitIfEachSliceHasTwoSecondsOfOverhead() {
        assertEquals(16, pairsOfBlock(14_000));
    }

    @Test
    void slowPairsEndAfterAWholeAbbaAndWithinFifteenMinutes() {
        for (long pairMs = 10_000; pairMs <= 110_000; pairMs += 1_000) {
            int pairs = pairsOfBlock(pairMs);

            assertEquals(0, pairs % 2, "pairs of " + pairMs + " ms");
            assertTrue(Schedule.BLOCKS * (beforePairsMs() + pairs * pairMs) <= 900_000, "pairs of " + pairMs + " ms");
        }
    }

    @Test
    void aBlockThatIsOutOfTimeStillMeasuresOneAbba() {
        assertEquals(2, pairsOfBlock(900_000));
    }

    @Test
    void aBlockOfOutagesEndsOnlyAfterEachNodeHasFailedEquallyOften() {
        Schedule outages = new Schedule(4, 2_000, 0, 900_000).of(Cell.CRASH);

        assertEquals(
                6,
                IntStream.iterate(0, pairs -> pairs + 1)
                        .filter(pairs -> !outages.continues(pairs, 0, 0))
                        .findFirst()
                        .orElseThrow());
    }

    @Test
    void theWarmUpIsRoundedUpToWholeTurnsThatArePartlyIdle() {
        assertEquals(1, new Schedule(2, 5_000, 0, 60_000).warmUpTurns());
        assertEquals(3, new Schedule(2, 5_000, 11_000, 60_000).warmUpTurns());
        assertEquals(3_000, usual.warmUpLoadMs());
    }
}
