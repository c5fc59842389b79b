package io.lograft.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.bench.compare.ThreadTimes.Pool;
import io.lograft.bench.results.Run;
import io.lograft.bench.results.Value;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ReportTest {
    private static final Map<Figure, Double> SYNCING = Map.of(Figure.SYNC_SIZE, 300.0);

    /** The machine's speed varies eightfold, but Lograft is twice as fast in every pair. */
    private final Report report = new Report(
            Cell.PRODUCE_1K,
            new Side("lograft", List.of(block(SYNCING, 50, 400), block(SYNCING, 100, 200))),
            new Side("kafka", List.of(block(Map.of(), 25, 200), block(Map.of(), 50, 100))),
            List.of(new Summary("fio, slow", List.of(Map.of(Figure.MIB, 50.5)), List.of())),
            List.of("block 1: voided pair 2: timeout"));

    private static List<Slice> block(Map<Figure, Double> others, double... rates) {
        return Arrays.stream(rates)
                .mapToObj(rate -> {
                    Map<Figure, Double> figures = new HashMap<>(others);
                    figures.put(Figure.MIB, rate);
                    return new Slice(figures, Map.of("data-N", new Pool(rate / 100, 9), "http", new Pool(0.1, 0.3)));
                })
                .toList();
    }

    @Test
    void slicesAreDividedWithinTheirPairAndAMissingFigureHasNoRatio() {
        String text = report.markdown();

        assertTrue(text.contains("| MiB/s | 150 (50 to 400) | 75 (25 to 200) | 2 (2 to 2) | 2 | 2 |\n"), text);
        assertTrue(text.contains("| KiB per sync | 300 (300 to 300) | – | – | – | – |\n"), text);
        assertTrue(text.contains("| data-N | 1.88 | 9 |\n| http | 0.1 | 0.3 |\n"), text);
        assertTrue(text.contains("| fio, slow | 50.5 | – |\n"), text);
        assertTrue(text.contains("block 1: voided pair 2: timeout\n"), text);
    }

    @Test
    void theSavedRunHasTheRatiosTheSidesAndTheNotes() throws IOException {
        Run run = report.run("bench/compare");

        assertEquals("2 (2 to 2)", run.values().get("ratio: MiB/s").withRange());
        assertEquals("2", run.values().get("ratio, kafka started first: MiB/s").withRange());
        assertEquals(new Value(75.0, 25.0, 200.0), run.values().get("kafka: MiB/s"));
        assertEquals(Value.of(1.875), run.values().get("lograft: busiest thread data-N, CPU s/GiB"));
        assertEquals(Value.of(50.5), run.values().get("fio, slow: MiB/s"));
        assertFalse(run.values().containsKey("ratio: KiB per sync"));
        assertEquals(report.notes(), run.notes());
    }

    @Test
    void eachCellHasItsOwnPairUnlessCompetitorsAreNamed() {
        assertEquals(
                List.of(
                        "control/lograft/lograft",
                        "produce-fsync/lograft/kafka-fsync",
                        "subscribe/lograft-stub/lograft"),
                namesOfRuns("--cell", "control,produce-fsync,subscribe"));
        assertEquals(
                List.of("e2e/lograft/kafka", "e2e/lograft-async/kafka"),
                namesOfRuns("--cell", "e2e", "--competitors", "lograft,lograft-async,kafka"));
    }

    private static List<String> namesOfRuns(String... arguments) {
        CompareCommand command = CommandLine.populateCommand(new CompareCommand(), arguments);
        return command.comparisons(new Comparison.Setup(command.schedule(), 1, null, false)).stream()
                .map(Comparison::name)
                .toList();
    }
}
