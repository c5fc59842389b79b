package io.lograft.torture.release;

import io.lograft.bench.results.ResultsFile;
import io.lograft.bench.results.Run;
import io.lograft.bench.results.Value;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Saves what a step measured as the run of the step's name, whether or not the step passed. */
record PublishedReports(ResultsFile file) implements ReleaseCheck.Listener {
    @Override
    public void onOutcome(Step step, Outcome outcome) throws IOException {
        Map<String, Value> values = new LinkedHashMap<>();
        outcome.measurements().forEach((name, figure) -> values.put(name, Value.of(figure.doubleValue())));
        if (!values.isEmpty()) {
            file.save(step.name(), Run.here(step.commandLine(), outcome.notes(), values));
        }
    }
}
