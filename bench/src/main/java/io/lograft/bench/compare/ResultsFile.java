package io.lograft.bench.compare;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import io.lograft.base.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** A JSON file of {@link Results}, with the Markdown table and the SVG chart generated beside it. */
@NullMarked
final class ResultsFile {
    private static final String SUFFIX = ".json";
    private static final Gson JSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    private final Path path;
    private final String run;
    private Results results;

    /** Reads the file if it exists. Cells saved from now on are attributed to the command. */
    ResultsFile(Path path, String command, Clock clock) throws IOException {
        if (!path.toString().endsWith(SUFFIX)) {
            throw new IllegalArgumentException("the results file " + path + " must have a name ending in " + SUFFIX);
        }
        this.path = path.toAbsolutePath();
        this.run = Instant.ofEpochMilli(clock.wallMs()).truncatedTo(ChronoUnit.SECONDS) + " `" + command + "`";
        this.results = Files.exists(path) ? read(path) : Results.EMPTY;
        Files.createDirectories(Objects.requireNonNull(this.path.getParent()));
    }

    /** A new file below {@code bench/target}, for a run that names none. */
    static Path defaultPath(Clock clock) {
        return Path.of(System.getProperty("lograft.root"), "bench", "target", "results", clock.wallMs() + SUFFIX);
    }

    private static Results read(Path path) throws IOException {
        try {
            return new Results(new LinkedHashMap<>(
                    JSON.fromJson(Files.readString(path), Results.class).cells()));
        } catch (RuntimeException malformed) {
            throw new IllegalArgumentException(path + " is not a results file; name another one", malformed);
        }
    }

    void save(String cell, List<Summary> summaries) throws IOException {
        results = results.with(cell, run, summaries);
        Path temporary = Files.writeString(sibling(".tmp"), JSON.toJson(results) + "\n");
        Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
        render();
    }

    void render() throws IOException {
        Files.writeString(sibling(".md"), TargetTable.of(results));
        Files.writeString(sibling(".svg"), TargetChart.of(results));
    }

    private Path sibling(String suffix) {
        String name = path.toString();
        return Path.of(name.substring(0, name.length() - SUFFIX.length()) + suffix);
    }

    @Override
    public String toString() {
        return path + ", with the table in .md and the chart in .svg";
    }
}
