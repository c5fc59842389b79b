package io.lograft.cli.common;

import io.lograft.cli.output.OutputFormat;
import picocli.CommandLine.Option;

/** How a list or a description is printed. */
public final class OutputOption {
    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            description = "Output format: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
    private OutputFormat format;

    public boolean json() {
        return format == OutputFormat.json;
    }
}
