package io.lograft.cli.node;

import io.lograft.cli.common.NodeClasses;
import io.lograft.cli.local.ForegroundNodes;
import io.lograft.service.command.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft server}: becomes one node, in the foreground. */
@Command(
        name = "server",
        description = {
            "Run one node in the foreground.",
            "Without a file, runs a standalone node on port 9092 with data in ~/.lograft/server."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft server",
            "  lograft server --config node.properties",
            "  lograft server --override client.port=9192 --override data.dir=/tmp/lab"
        })
public final class Server implements Callable<Integer> {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Configuration file with name=value lines. conf/node.properties lists all options.")
    private String config;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The same as --config FILE.")
    private String file;

    @Option(names = "--stoppable", description = "Record the process ID for lograft-server-stop.sh.")
    private boolean stoppable;

    @Option(
            names = "--override",
            paramLabel = "NAME=VALUE",
            description = "Set an option, overriding the file and the environment. May be repeated.")
    private List<String> overrides = new ArrayList<>();

    @Option(names = "--dry-run", description = "Validate the options, and exit without starting the node.")
    private boolean dryRun;

    @Override
    public Integer call() throws Exception {
        List<String> arguments = new ArrayList<>();
        for (String each : new String[] {config, file}) {
            if (each != null) {
                arguments.add("--config");
                arguments.add(each);
            }
        }
        for (String override : overrides) {
            arguments.add("--override");
            arguments.add(override);
        }
        if (dryRun) {
            arguments.add("--dry-run");
        } else if (stoppable) {
            ForegroundNodes.remember();
        }
        NodeClasses.run(arguments.toArray(String[]::new));
        return ExitCode.DONE;
    }
}
