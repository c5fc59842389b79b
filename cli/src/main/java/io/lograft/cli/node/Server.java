package io.lograft.cli.node;

import io.lograft.cli.common.ExitCode;
import io.lograft.cli.common.NodeClasses;
import io.lograft.cli.local.ForegroundNodes;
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
            "Runs one node in the foreground until it is stopped.",
            "Without a file: one node on its own, clients on port 9092, data in ~/.lograft/server."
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
            description = "The node's options, name=value lines; conf/node.properties of the distribution lists them.")
    private String config;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The same as --config FILE.")
    private String file;

    @Option(names = "--stoppable", description = "Write down this process, so that lograft-server-stop.sh finds it.")
    private boolean stoppable;

    @Option(
            names = "--override",
            paramLabel = "NAME=VALUE",
            description = "One option; goes before the file and the environment. May be repeated.")
    private List<String> overrides = new ArrayList<>();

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
        if (stoppable) {
            ForegroundNodes.remember();
        }
        NodeClasses.run(arguments.toArray(String[]::new));
        return ExitCode.DONE;
    }
}
