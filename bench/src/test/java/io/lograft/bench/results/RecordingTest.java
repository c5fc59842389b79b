package io.lograft.bench.results;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.lograft.base.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

final class RecordingTest {
    @TempDir
    private Path directory;

    @Test
    void aLaterRunReplacesTheWholeRunOfItsNameAndKeepsTheOthers() throws IOException {
        Path file = directory.resolve("new/results.json");
        record(file, "kept", "rate", 30, 10, 20, 50);
        record(file, "replaced", "old", 1);
        record(file, "replaced", "new", 2);

        Map<String, Run> runs = new ResultsFile(file).read();

        assertEquals(
                Map.of("rate", new Value(25.0, 10.0, 50.0)), runs.get("kept").values());
        assertEquals(
                Map.of("new", new Value(2.0, null, null)), runs.get("replaced").values());
        assertEquals("bench/example cell --results " + file, runs.get("kept").command());
        assertEquals(Version.current(), runs.get("kept").version());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[1]", "{\"name\": 1}", "{\"name\": {}}"})
    void aForeignFileIsNotOverwritten(String content) throws IOException {
        Path file = Files.writeString(directory.resolve("other.json"), content);

        assertThrows(IOException.class, () -> record(file, "run", "rate", 1));
        assertEquals(content, Files.readString(file));
    }

    @Command(name = "bench/example", subcommands = Cell.class)
    private static final class Example {}

    @Command(name = "cell")
    static final class Cell {
        @Mixin
        Recording results;
    }

    private static void record(Path file, String name, String quantity, double... rounds) throws IOException {
        CommandLine command = new CommandLine(new Example());
        command.parseArgs("cell", "--results", file.toString());
        Recording recording = command.getSubcommands().get("cell").<Cell>getCommand().results;
        for (double round : rounds) {
            recording.add(quantity, round);
        }
        recording.save(name);
    }
}
