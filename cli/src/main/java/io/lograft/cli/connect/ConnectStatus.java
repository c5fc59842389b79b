package io.lograft.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.cli.common.OutputOption;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.JsonTrees;
import io.lograft.service.command.Terminal;
import io.lograft.service.connect.ConnectClient;
import io.lograft.service.connect.ConnectorStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft connect status}. */
@Command(
        name = "status",
        description = "Show a connector's tasks, the root cause of each failure, and a sink's lag.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft connect status orders", "  lograft connect status --output json"})
public final class ConnectStatus implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The connector. Default: all.")
    private @Nullable String name;

    @Mixin
    private WorkerOption worker;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException, CommandFailure {
        ConnectClient client = worker.client();
        List<ObjectNode> documents = new ArrayList<>();
        for (String connector : name == null ? client.names() : List.of(name)) {
            ConnectorStatus status = client.status(connector);
            JsonNode lag = status.type().equals("sink") ? lag(client, connector) : NullNode.getInstance();
            ObjectNode document = JsonTrees.object(status);
            document.set("lag", lag);
            Optional<String> idle = Reports.noteIdleness(client, status, document);
            documents.add(document);
            if (!output.json()) {
                Reports.status(status, output);
                idle.ifPresent(System.out::println);
                if (!lag.isNull()) {
                    System.out.println("lag: " + JsonTrees.compact(lag));
                }
            }
        }
        if (output.json()) {
            Reports.json(name == null ? Map.of("connectors", documents) : documents.get(0));
        } else if (documents.isEmpty()) {
            Terminal.standard().say("no connectors");
        }
        return ExitCode.DONE;
    }

    private static JsonNode lag(ConnectClient client, String connector) {
        try {
            return client.call("GET", "/lograft" + ConnectClient.path(connector) + "/lag");
        } catch (CommandFailure unavailable) {
            Terminal.standard().say("the lag is unknown: " + unavailable.getMessage());
            return NullNode.getInstance();
        }
    }
}
