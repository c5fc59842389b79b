package io.lograft.cli.connect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Table;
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
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft connect list}. */
@Command(
        name = "list",
        description = "List connectors.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft connect list", "  lograft connect list --output json"})
public final class ConnectList implements Callable<Integer> {
    @Mixin
    private WorkerOption worker;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException, CommandFailure {
        ConnectClient client = worker.client();
        List<ConnectorStatus> connectors = client.statuses();
        Table table = new Table("CONNECTOR", "TYPE", "STATE", "RUNNING TASKS", "ERROR");
        List<ObjectNode> documents = new ArrayList<>();
        for (ConnectorStatus status : connectors) {
            ObjectNode document = JsonTrees.object(status);
            Optional<String> idle = Reports.noteIdleness(client, status, document);
            documents.add(document);
            long running = status.tasks().stream()
                    .filter(task -> task.state().equals("RUNNING"))
                    .count();
            table.row(
                    status.name(),
                    status.type(),
                    status.state(),
                    running + "/" + status.tasks().size(),
                    status.firstError().or(() -> idle).orElse(""));
        }
        if (output.json()) {
            Reports.json(Map.of("connectors", documents));
        } else if (connectors.isEmpty()) {
            Terminal.standard().say("no connectors; create one: lograft connect create FILE");
        } else {
            table.print(System.out);
        }
        return ExitCode.DONE;
    }
}
