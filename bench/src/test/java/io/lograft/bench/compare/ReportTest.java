package io.lograft.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.bench.results.Run;
import io.lograft.bench.results.Value;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ReportTest {

    private static final Figure RATE = Figure.MIB_WITH_WRITE_BACK;

    private static final List<Summary> SUMMARIES = List.of(
            summary("kafka-fsync", RATE, 110, 90, 100),
            summary("lograft", RATE, 200, 220),
            summary("fio, slow", Figure.MIB, 50.5),
            new Summary("produce-1k", "kafka", List.of(), 5, false, List.of("round 1: timeout")));

    private static Summary summary(String competitor, Figure figure, double... values) {
        List<Map<Figure, Double>> rounds =
                Arrays.stream(values).mapToObj(value -> Map.of(figure, value)).toList();
        return new Summary("produce-1k", competitor, rounds, 120, true, List.of());
    }

    @Test
    void theReportOfACellDividesByKafkaAndNamesWhoCompletedNoRound() {
        String report = Report.of(Cell.PRODUCE_1K, SUMMARIES);

        assertTrue(report.contains("| lograft : kafka-fsync | 2.1 |"), report);
        assertTrue(report.contains("kafka: 0 rounds after 5 s of warm-up\n"), report);
        assertTrue(report.contains("  voided round: round 1: timeout\n"), report);
        assertTrue(report.contains("fio, slow: 50.5 MiB/s"), report);
    }

    @Test
    void theSavedRunHasEveryMeasuredValueAndEveryCaveat() throws IOException {
        Run run = Summary.run("bench/compare", SUMMARIES);

        assertEquals(
                Map.of(
                        "kafka-fsync: MiB/s with write-back", new Value(100.0, 90.0, 110.0),
                        "lograft: MiB/s with write-back", new Value(210.0, 200.0, 220.0),
                        "fio, slow: MiB/s", new Value(50.5, null, null)),
                run.values());
        assertEquals(
                List.of("kafka: not settled after 5 s of warm-up", "kafka: voided round: round 1: timeout"),
                run.notes());
    }

    @Test
    void runsWithTlsOrAtEqualDurabilityDoNotReplaceThePlainOne() {
        assertEquals("e2e", nameOfRun());
        assertEquals("e2e-tls", nameOfRun("--tls"));
        assertEquals("e2e-fsync", nameOfRun("--competitors", "kafka-fsync,lograft"));
    }

    private static String nameOfRun(String... arguments) {
        return CommandLine.populateCommand(new CompareCommand(), arguments).nameOfRun(Cell.END_TO_END);
    }
}
