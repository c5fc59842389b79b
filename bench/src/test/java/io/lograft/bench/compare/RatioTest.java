package io.lograft.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class RatioTest {
    private static Ratio ratio(double[]... blocks) {
        return Ratio.of(List.of(blocks)).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"1, 12.706", "2, 4.303", "3, 3.182", "7, 2.365", "31, 2.040", "1000, 1.962"})
    void theCriticalValuesAreThoseOfStudentsTable(int degreesOfFreedom, double expected) {
        assertEquals(expected, Ratio.criticalT(degreesOfFreedom), 0.001);
    }

    /** The logarithms to base 2 are 0, 1, 1 and 2: their mean is 1, and its standard error is sqrt(1/6). */
    @Test
    void theIntervalIsSymmetricInTheLogarithms() {
        Ratio ratio = ratio(new double[] {1, 2}, new double[] {2, 4});

        double margin = 3.1824 * Math.sqrt(1.0 / 6);
        assertEquals(2, ratio.mean(), 1e-9);
        assertEquals(Math.pow(2, 1 - margin), ratio.low(), 0.001);
        assertEquals(Math.pow(2, 1 + margin), ratio.high(), 0.001);
    }

    @Test
    void theAdvantageOfStartingFirstCancelsEvenIfOneBlockIsShorter() {
        Ratio ratio = ratio(new double[] {1.25, 1.25, 1.25, 1.25}, new double[] {0.8, 0.8});

        assertEquals(1, ratio.mean(), 1e-9);
        assertEquals(1.25, ratio.blocks().get(0), 1e-9);
        assertEquals(0.8, ratio.blocks().get(1), 1e-9);
        assertTrue(ratio.low() < 0.9 && ratio.high() > 1.1, ratio::toString);
    }

    @Test
    void nineteenOfTwentyIntervalsContainTheTrueRatio() {
        Random random = new Random(99);
        int hits = 0;
        for (int run = 0; run < 400; run++) {
            Ratio ratio = ratio(noisy(random, 4), noisy(random, 2));
            hits += ratio.low() <= 2 && 2 <= ratio.high() ? 1 : 0;
        }
        assertEquals(380, hits, 12);
    }

    private static double[] noisy(Random random, int pairs) {
        return DoubleStream.generate(() -> 2 * Math.exp(0.15 * random.nextGaussian()))
                .limit(pairs)
                .toArray();
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, Double.POSITIVE_INFINITY, Double.NaN})
    void aPairWithoutARatioLeavesTheMeanUnknown(double odd) {
        assertEquals(Optional.empty(), Ratio.of(List.of(new double[] {1, 2}, new double[] {1, odd})));
    }
}
