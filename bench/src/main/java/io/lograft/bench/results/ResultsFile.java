package io.lograft.bench.results;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.reflect.TypeToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A JSON object of {@linkplain Run runs} by name. */
public record ResultsFile(Path path) {
    /** The file from which the results pages are generated, relative to the root of the source tree. */
    public static final String PUBLISHED = "docs/results/results.json";

    private static final Gson GSON =
            new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create();

    /** The line breaks inside a {@link Value}, which is easier to compare on one line. */
    private static final Pattern INSIDE_VALUE = Pattern.compile("\n( {8}| {6}(?=}))");

    /** Empty if the file does not exist. */
    public Map<String, Run> read() throws IOException {
        if (!Files.exists(path)) {
            return new TreeMap<>();
        }
        try {
            Map<String, Run> runs = GSON.fromJson(Files.readString(path), new TypeToken<Map<String, Run>>() {});
            if (runs == null || runs.values().stream().anyMatch(run -> run == null || Objects.isNull(run.values()))) {
                throw new JsonParseException("a run has no values");
            }
            return new TreeMap<>(runs);
        } catch (JsonParseException malformed) {
            throw new IOException(path + " is not a results file; name another one", malformed);
        }
    }

    /** Replaces the whole run of this name, and keeps the others. */
    public void save(String name, Run run) throws IOException {
        Map<String, Run> runs = read();
        runs.put(name, run);
        Files.createDirectories(Objects.requireNonNull(path.toAbsolutePath().getParent()));
        Path next = path.resolveSibling(path.getFileName() + ".next");
        Files.writeString(next, INSIDE_VALUE.matcher(GSON.toJson(runs)).replaceAll(" ") + "\n");
        Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
    }

    /** A file that is not under version control, for runs that name none. */
    public static Path scratch() {
        return Path.of(System.getProperty("lograft.root", "."), "bench", "target", "results.json");
    }
}
