package io.lograft.bench.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class BenchMainTest {
    @TempDir
    private Path directory;

    private final StringWriter errors = new StringWriter();

    @Test
    void theCommandsThatMeasureAReleaseAreAccepted() throws IOException {
        List<String> lines = Pattern.compile("(?m)^bench/(.*)$")
                .matcher(Files.readString(Path.of("README.md")))
                .results()
                .map(line -> line.group(1))
                .toList();

        assertFalse(lines.isEmpty());
        for (String line : lines) {
            List<String> words = new ArrayList<>(List.of((line + " --results results.json").split(" ", -1)));
            CommandLine command = command(words.remove(0));
            assertEquals(
                    List.of(), command.parseArgs(words.toArray(String[]::new)).unmatched(), line);
        }
    }

    @Test
    void eachBenchmarkHasAScriptAndHelp() {
        for (String name : BenchMain.BENCHMARKS.keySet()) {
            assertTrue(Files.isRegularFile(Path.of(name)), name);
            assertTrue(command(name).getUsageMessage(CommandLine.Help.Ansi.OFF).contains("Usage: bench/" + name), name);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "compare | --pairs 3 | --pairs must be even and at least 2, was 3",
                "compare | --competitors lograft | --competitors needs at least two names",
                "compare | --cell rss --competitors lograft-stub,lograft | the cell rss has no load for a stub",
                "compare | --cell crash --competitors lograft,kafka | the cell crash cannot run [lograft, kafka]",
                "scale | --kills 2 10 kafka | --kills 2 cannot run [kafka]",
                "groups | commits 1 2 | this cell takes 4 numbers, but got 2",
                "queues | failover --freeze 5 | --freeze does not apply",
                "security | acls --blocks 1 | a spread needs --blocks of at least 2"
            })
    void aWrongArgumentIsAUsageErrorAndLeavesNoDirectory(String name, String arguments, String message) {
        Path work = directory.resolve("work");
        List<String> words = new ArrayList<>(List.of(arguments.split(" ", -1)));
        words.addAll(List.of("--directory", work.toString()));

        assertEquals(2, command(name).execute(words.toArray(String[]::new)));
        assertTrue(errors.toString().contains(message), errors::toString);
        assertFalse(Files.exists(work));
    }

    @Test
    void anUnusableResultsFileIsRefusedBeforeTheMeasurement() throws IOException {
        Path file = Files.writeString(directory.resolve("other.json"), "[1]");

        assertEquals(1, command("sql").execute("--results", file.toString()));
        assertTrue(errors.toString().contains(file.toString()), errors::toString);
    }

    private CommandLine command(String name) {
        return BenchMain.commandLine(name, BenchMain.BENCHMARKS.get(name).get()).setErr(new PrintWriter(errors, true));
    }
}
