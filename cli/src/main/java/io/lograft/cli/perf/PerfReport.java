package io.lograft.cli.perf;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.cli.load.Latencies;
import io.lograft.cli.load.LoadFigures;
import io.lograft.cli.output.Json;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;

/** Prints what a {@code perf} command measured. */
final class PerfReport {
    private PerfReport() {}

    /** @param latency what the latencies are those of */
    static void print(PrintStream out, boolean json, PerfRun.Measured measured, String latency) throws IOException {
        if (json) {
            Json.print(out, generator -> write(generator, measured));
        } else {
            text(out, measured, latency);
        }
    }

    private static void write(JsonGenerator json, PerfRun.Measured measured) throws IOException {
        LoadFigures figures = measured.figures();
        json.writeStartObject();
        json.writeNumberField("recordsPerSecond", figures.recordsPerSecond());
        json.writeNumberField("mibPerSecond", figures.mibPerSecond());
        Latencies latencies = figures.latencyMs();
        json.writeObjectFieldStart("latencyMs");
        json.writeNumberField("p50", latencies.p50());
        json.writeNumberField("p95", latencies.p95());
        json.writeNumberField("p99", latencies.p99());
        json.writeNumberField("p999", latencies.p999());
        json.writeNumberField("max", latencies.max());
        json.writeEndObject();
        if (measured.nodesCpuSecondsPerGib() < 0) {
            json.writeNullField("nodesCpuSecondsPerGib");
        } else {
            json.writeNumberField("nodesCpuSecondsPerGib", measured.nodesCpuSecondsPerGib());
        }
        json.writeObjectFieldStart("longestAckGapMs");
        for (Map.Entry<Integer, Double> gap : figures.longestAckGapMs().entrySet()) {
            json.writeNumberField(gap.getKey().toString(), gap.getValue());
        }
        json.writeEndObject();
        json.writeEndObject();
    }

    private static void text(PrintStream out, PerfRun.Measured measured, String latency) {
        LoadFigures figures = measured.figures();
        Latencies latencies = figures.latencyMs();
        line(
                out,
                "%,d records: %,.0f records/s, %.1f MiB/s",
                figures.records(),
                figures.recordsPerSecond(),
                figures.mibPerSecond());
        line(
                out,
                "%s, ms: p50 %.2f, p95 %.2f, p99 %.2f, p99.9 %.2f, longest %.2f",
                latency,
                latencies.p50(),
                latencies.p95(),
                latencies.p99(),
                latencies.p999(),
                latencies.max());
        if (measured.nodesCpuSecondsPerGib() >= 0) {
            line(out, "the nodes' processors: %.1f core-seconds for each GiB", measured.nodesCpuSecondsPerGib());
        }
        figures.longestAckGapMs().entrySet().stream()
                .max(Comparator.comparingDouble(Map.Entry::getValue))
                .ifPresent(gap -> line(
                        out,
                        "longest wait for a partition's next acknowledgement: %.0f ms, partition %d",
                        gap.getValue(),
                        gap.getKey()));
        out.flush();
    }

    private static void line(PrintStream out, String format, Object... values) {
        out.printf(Locale.ROOT, format + "%n", values);
    }
}
