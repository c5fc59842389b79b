package io.lograft.cli.node;

import io.lograft.cli.common.NodeClasses;
import io.lograft.service.command.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

/** {@code lograft dev}: a single node that needs no options, also in a container. */
@NullMarked
@Command(
        name = "dev",
        description = {
            "Run a single node for development in the foreground, without TLS or logins.",
            "Clients connect to 127.0.0.1:9092, and the web console and the schema registry are on port 9095. LOGRAFT_* variables set options."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft dev", "  docker run -p 127.0.0.1:9092:9092 lograft dev"})
public final class Dev implements Callable<Integer> {
    @Override
    public Integer call() throws Exception {
        List<String> arguments = new ArrayList<>();
        setUnless(arguments, "allow.plaintext=true", "LOGRAFT_ALLOW_PLAINTEXT");
        setUnless(arguments, "console.enabled=true", "LOGRAFT_CONSOLE_ENABLED");
        setUnless(arguments, "advertised.host=127.0.0.1", "LOGRAFT_ADVERTISED_HOST", "LOGRAFT_ADVERTISED_LISTENERS");
        NodeClasses.run(arguments.toArray(String[]::new));
        return ExitCode.DONE;
    }

    private static void setUnless(List<String> arguments, String option, String... variables) {
        if (Stream.of(variables).noneMatch(System.getenv()::containsKey)) {
            arguments.addAll(List.of("--override", option));
        }
    }
}
