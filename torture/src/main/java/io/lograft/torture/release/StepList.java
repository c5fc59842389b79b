package io.lograft.torture.release;

import io.lograft.torture.release.ReleaseCheck.Repeat;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;

/** The output of {@code --list}. The minutes left are those of the steps that would run with the same flags. */
record StepList(Sources sources, Repeat repeat) {
    void print(List<Result> results, PrintWriter out) {
        for (Section section : Section.values()) {
            List<Result> own = results.stream()
                    .filter(result -> result.step().section() == section)
                    .toList();
            if (!own.isEmpty()) {
                out.println(section.label() + ": " + total(own));
            }
            for (Result result : own) {
                Step step = result.step();
                out.printf(
                        Locale.ROOT,
                        "  %-44s %-3s %5.1f min  %s%s%n",
                        step.name(),
                        step.row(),
                        step.minutes(),
                        result.status().label(),
                        result.isOutdatedBy(sources.of(step)) ? ", on other product sources" : "");
            }
        }
        out.println("total: " + total(results));
    }

    private String total(List<Result> results) {
        double all = 0;
        double left = 0;
        for (Result result : results) {
            all += result.step().minutes();
            left += repeat.includes(result, sources) ? result.step().minutes() : 0;
        }
        return String.format(Locale.ROOT, "%d steps, about %.0f min, %.0f min left", results.size(), all, left);
    }
}
