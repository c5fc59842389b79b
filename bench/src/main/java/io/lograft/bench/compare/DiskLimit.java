package io.lograft.bench.compare;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.lograft.testkit.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Measures with fio the durable rate and the CPU time of three writers, which is what three replicas on one disk can reach at most. */
@NullMarked
final class DiskLimit {
    private static final String PREFIX = "fio, ";
    private static final int WRITERS = 3;
    private static final double MIB = 1 << 20;
    private static final String OVERWRITE = " --overwrite=1 --size=128m --time_based";

    private record Variant(String name, String options) {}

    /** Every write is followed by fdatasync. */
    private static final List<Variant> VARIANTS = List.of(
            new Variant("buffered append, 256 KiB", "--bs=256k --fallocate=none --size=1g"),
            new Variant("direct append, 256 KiB", "--bs=256k --direct=1 --fallocate=none --size=1g"),
            new Variant("buffered append, 1 MiB", "--bs=1m --fallocate=none --size=1g"),
            new Variant("buffered with fallocate, 1 MiB", "--bs=1m --fallocate=native --size=1g"),
            new Variant("direct with fallocate, 1 MiB", "--bs=1m --direct=1 --fallocate=native --size=1g"),
            new Variant("buffered overwrite, 1 MiB", "--bs=1m" + OVERWRITE),
            new Variant("direct overwrite, 1 MiB", "--bs=1m --direct=1" + OVERWRITE),
            new Variant("direct overwrite, 8 MiB", "--bs=8m --direct=1" + OVERWRITE));

    private final Path directory;
    private final Map<String, List<Map<Figure, Double>>> rounds = new LinkedHashMap<>();

    /** No file stays in the directory. */
    DiskLimit(Path directory) {
        this.directory = directory;
    }

    static void requireFio() throws InterruptedException {
        try {
            Commands.run(List.of("fio", "--version"));
        } catch (IOException missing) {
            throw new IllegalArgumentException(
                    "fio cannot be run, and the disk's limit is measured with it; install it, for example with"
                            + " `apt-get install fio`",
                    missing);
        }
    }

    /** Runs each variant once, for this long. */
    void measure(long ms) throws IOException, InterruptedException {
        for (Variant variant : VARIANTS) {
            List<String> command = new ArrayList<>(List.of("fio", "--name=limit", "--directory=" + directory));
            command.addAll(List.of(("--rw=write --fdatasync=1 --end_fsync=1 --unlink=1 --group_reporting"
                            + " --output-format=json --numjobs=" + WRITERS + " --runtime=" + ms + "ms "
                            + variant.options())
                    .split(" ", -1)));
            Commands.sync();
            rounds.computeIfAbsent(PREFIX + variant.name(), name -> new ArrayList<>())
                    .add(measurements(Commands.run(command)));
        }
    }

    /** The CPU time is that of the writers, per GiB that each of them wrote. */
    private static Map<Figure, Double> measurements(String output) {
        JsonObject job = job(output);
        JsonObject written = job.getAsJsonObject("write");
        double busy = (job.get("usr_cpu").getAsDouble() + job.get("sys_cpu").getAsDouble()) / 100;
        double cpuSeconds = busy * job.get("job_runtime").getAsDouble() / 1_000;
        double gib = written.get("io_bytes").getAsDouble() / MIB / 1_024 / WRITERS;
        return Map.of(
                Figure.MIB, written.get("bw_bytes").getAsDouble() / MIB / WRITERS, Figure.NODE_CPU, cpuSeconds / gib);
    }

    private static JsonObject job(String output) {
        // Notes may precede the JSON.
        return JsonParser.parseString(output.substring(output.indexOf('{'), output.lastIndexOf('}') + 1))
                .getAsJsonObject()
                .getAsJsonArray("jobs")
                .get(0)
                .getAsJsonObject();
    }

    /** One for each variant, in MiB/s per writer; none if nothing was measured. */
    List<Summary> summaries() {
        return rounds.entrySet().stream()
                .map(variant -> new Summary(variant.getKey(), variant.getValue(), List.of()))
                .toList();
    }
}
