package io.lograft.bench;

import io.lograft.bench.results.Recording;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Mixin;

/** A benchmark that saves its results in the results file. */
@NullMarked
public abstract class ReportCommand extends BenchCommand {
    @Mixin
    protected Recording results;

    @Override
    public Integer call() throws Exception {
        results.requireUsableFile();
        return super.call();
    }
}
