package io.lograft.cli.node;

import io.lograft.cli.common.NodeClasses;
import io.lograft.cli.local.TestNode;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lograft dev}: a single node that needs no options, also in a container. */
@NullMarked
@Command(
        name = "dev",
        description = {
            "Run a single node for development in the foreground, without TLS or logins.",
            "Clients connect to 127.0.0.1:9092, and the web console and the schema registry are on port 9095. LOGRAFT_* variables set options."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft dev", "  lograft dev --free-ports", "  docker run -p 127.0.0.1:9092:9092 lograft dev"})
public final class Dev implements Callable<Integer> {
    /** With these, the node would not be where the report says, or not answer there without TLS. */
    private static final List<String> FIXED_ADDRESS = List.of(
            "LOGRAFT_LISTENERS", "LOGRAFT_ADVERTISED_LISTENERS", "LOGRAFT_ADVERTISED_PORT", "LOGRAFT_TLS_CERTIFICATE");

    @Option(
            names = "--free-ports",
            description =
                    "For tests: take unused ports on 127.0.0.1, and print them as one line of JSON when the node is ready. The log goes to standard error. Unless LOGRAFT_DATA_DIR is set, the data is deleted when the node stops.")
    private boolean freePorts;

    @Override
    public Integer call() throws Exception {
        List<String> arguments = new ArrayList<>();
        setUnless(arguments, "allow.plaintext=true", "LOGRAFT_ALLOW_PLAINTEXT");
        setUnless(arguments, "console.enabled=true", "LOGRAFT_CONSOLE_ENABLED");
        setUnless(arguments, "advertised.host=127.0.0.1", "LOGRAFT_ADVERTISED_HOST", "LOGRAFT_ADVERTISED_LISTENERS");
        if (freePorts) {
            runOnFreePorts(arguments);
        } else {
            NodeClasses.run(arguments.toArray(String[]::new));
        }
        return ExitCode.DONE;
    }

    private static void runOnFreePorts(List<String> arguments) throws Exception {
        for (String variable : FIXED_ADDRESS) {
            if (System.getenv().containsKey(variable)) {
                throw new CommandFailure(
                        ExitCode.USAGE, "--free-ports cannot be used while " + variable + " is set; unset it");
            }
        }
        TestNode node = TestNode.reserve(!System.getenv().containsKey("LOGRAFT_DATA_DIR"));
        node.options().forEach(option -> arguments.addAll(List.of("--override", option)));
        arguments.addAll(List.of("--override", "bind.address=127.0.0.1"));
        node.reportWhenReady(System.out);
        // The node's log has not been set up yet, so it follows.
        System.setOut(System.err);
        NodeClasses.runThen(arguments.toArray(String[]::new), node::remove);
    }

    private static void setUnless(List<String> arguments, String option, String... variables) {
        if (Stream.of(variables).noneMatch(System.getenv()::containsKey)) {
            arguments.addAll(List.of("--override", option));
        }
    }
}
