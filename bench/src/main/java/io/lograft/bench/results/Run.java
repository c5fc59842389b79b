package io.lograft.bench.results;

import io.lograft.base.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one command measured. Only values of one run are comparable, because a machine's speed varies.
 *
 * @param version Lograft's version
 * @param date null if it was not recorded
 * @param notes what a reader must know before trusting the values
 * @param values by {@code SUBJECT: QUANTITY}, or by the quantity alone if the run has one subject
 */
public record Run(
        String version,
        @Nullable String date,
        String machine,
        String command,
        List<String> notes,
        Map<String, Value> values) {

    /** A run of this build on this machine, today. */
    public static Run here(String command, List<String> notes, Map<String, Value> values) throws IOException {
        String machine = processor() + ", " + Runtime.getRuntime().availableProcessors() + " cores, Java "
                + Runtime.version().feature();
        return new Run(Version.current(), LocalDate.now(ZoneOffset.UTC).toString(), machine, command, notes, values);
    }

    private static String processor() throws IOException {
        Path file = Path.of("/proc/cpuinfo");
        List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
        return lines.stream()
                .filter(line -> line.startsWith("model name"))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst()
                .orElse(System.getProperty("os.arch"));
    }
}
