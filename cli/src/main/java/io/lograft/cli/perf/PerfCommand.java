package io.lograft.cli.perf;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft perf ...}. */
@Command(
        name = "perf",
        description = "Measure produce, consume and end-to-end performance.",
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft topic create load --partitions 6 --replication-factor 3",
            "  lograft perf produce load --num-records 1000000 --record-size 1024",
            "  lograft perf consume load",
            "  lograft perf e2e load --throughput 1000 --num-records 20000 --output json"
        })
public final class PerfCommand implements Runnable {
    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: produce, consume or e2e?");
    }
}
