package io.lograft.bench.results;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option {@code --results} of a benchmark, and the measurements to save there. Used by one thread. */
public final class Recording {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec benchmark;

    @Option(
            names = "--results",
            paramLabel = "FILE",
            description = "Save the results here. Other runs in the file are kept.")
    private Path file = ResultsFile.scratch();

    private final Map<String, List<Double>> rounds = new LinkedHashMap<>();

    /** Refuses a file that cannot be used, so that no measurement is lost. */
    public void requireUsableFile() throws IOException {
        new ResultsFile(file).read();
    }

    /** Adds a measurement. Several of one quantity are saved as their median and range. */
    public void add(String quantity, double measured) {
        rounds.computeIfAbsent(quantity, absent -> new ArrayList<>()).add(measured);
    }

    /** Saves the measurements as the run of this name, with the command line. */
    public void save(String name) throws IOException {
        Map<String, Value> values = new LinkedHashMap<>();
        rounds.forEach((quantity, measured) -> values.put(
                quantity,
                Value.of(measured.stream().mapToDouble(Double::doubleValue).toArray())));
        save(name, Run.here(command(), List.of(), values));
    }

    /** Saves a run that the benchmark has summarized itself. */
    public void save(String name, Run run) throws IOException {
        new ResultsFile(file).save(name, run);
        benchmark.commandLine().getOut().println("results: " + name + " in " + file);
    }

    /** Returns the command line that started the benchmark. */
    public String command() {
        List<String> words = new ArrayList<>(List.of(benchmark.root().name()));
        words.addAll(benchmark.root().commandLine().getParseResult().originalArgs());
        return String.join(" ", words);
    }
}
