package io.lograft.cli.link;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.client.LinkAdmin;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code lograft link ...}. */
@Command(
        name = "link",
        description = {
            "Mirror topics from Kafka or another Lograft cluster, with the same offsets.",
            "A mirrored topic is read-only until it is promoted."
        },
        synopsisSubcommandLabel = "COMMAND",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft link create old --from kafka1:9092", "  lograft link promote old --topics orders"})
public final class LinkCommand implements Runnable {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Spec
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "a command is missing: check, create, list, status, pause, resume, update, promote or delete");
    }

    static <P> P call(ConnectionOptions target, Function<LinkAdmin, CompletableFuture<P>> call) throws IOException {
        try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
            return call.apply(connection.admin().within(LIMIT).links()).join();
        }
    }
}
