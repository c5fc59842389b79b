package io.lograft.torture.release;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.reflect.TypeToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** The file from which a plan resumes. Results are kept by command, so a step whose command changes has none. */
final class Progress {
    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    private final Path file;
    private final Map<String, Result> results = new LinkedHashMap<>();

    Progress(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            try {
                Map<String, Result> saved =
                        GSON.fromJson(Files.readString(file), new TypeToken<Map<String, Result>>() {});
                results.putAll(Objects.requireNonNullElse(saved, Map.of()));
            } catch (JsonParseException damaged) {
                throw new IOException(file + " is damaged; delete it to start again", damaged);
            }
        }
    }

    Result of(Step step) {
        return results.getOrDefault(step.commandLine(), Result.NONE);
    }

    /** Replaces the step's result, and the file atomically. */
    void save(Step step, Result result) throws IOException {
        results.put(step.commandLine(), result);
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.writeString(next, GSON.toJson(results) + "\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
