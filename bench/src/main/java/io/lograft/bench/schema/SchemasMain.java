package io.lograft.bench.schema;

import io.lograft.bench.WorkingDirectory;
import io.lograft.bench.compare.LograftCluster;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command behind {@code bench/schemas}. */
@Command(
        name = "bench/schemas",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        scope = CommandLine.ScopeType.INHERIT,
        subcommands = {LookupLatency.class, ValidationCost.class},
        description = "Measure the schema registry of three nodes.")
public final class SchemasMain {
    private SchemasMain() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new SchemasMain()).execute(args));
    }

    static LograftCluster cluster(WorkingDirectory work) throws IOException {
        return new LograftCluster(work.path().resolve("lograft"), Path.of(System.getProperty("lograft.distribution")));
    }
}
