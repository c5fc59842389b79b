package io.lograft.torture.release;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import io.lograft.torture.release.Outcome.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The results file. It lists every step, also those that have not run, so the reliability page needs no other input. */
final class Results {
    static final String FILE = "docs/results/release-check.json";

    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    private final Path file;
    private final List<Result> results = new ArrayList<>();

    /** A saved result counts only if it comes from the same command. */
    Results(Path file, List<Step> steps) throws IOException {
        this.file = file;
        List<Result> saved = Files.exists(file) ? read(file) : List.of();
        for (Step step : steps) {
            results.add(saved.stream()
                    .filter(result -> result.step().command().equals(step.command()))
                    .map(result -> new Result(
                            step, result.origin(), result.seconds(), result.earlierFailures(), result.outcome()))
                    .findFirst()
                    .orElseGet(() -> Result.notRun(step)));
        }
    }

    static List<Result> read(Path file) throws IOException {
        try {
            Result[] saved = GSON.fromJson(Files.readString(file), Result[].class);
            return List.of(Objects.requireNonNullElse(saved, new Result[0]));
        } catch (JsonParseException damaged) {
            throw new IOException(file + " is not a results file; restore or delete it", damaged);
        }
    }

    List<Result> all() {
        return List.copyOf(results);
    }

    Result of(Step step) {
        return results.stream()
                .filter(result -> result.step().equals(step))
                .findFirst()
                .orElseThrow();
    }

    /** Replaces the step's result, and the file atomically. */
    void save(Step step, Result.Origin origin, long seconds, Outcome outcome) throws IOException {
        Result before = of(step);
        int failures = before.isOutdatedBy(origin.sources())
                ? 0
                : before.earlierFailures() + (before.status() == Status.FAILED ? 1 : 0);
        results.set(results.indexOf(before), new Result(step, origin, seconds, failures, outcome));
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.writeString(next, GSON.toJson(results) + "\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
