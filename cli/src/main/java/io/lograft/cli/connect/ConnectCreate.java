package io.lograft.cli.connect;

import io.lograft.base.text.Values;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.InputFile;
import io.lograft.cli.common.OutputOption;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import io.lograft.service.connect.ConnectClient;
import io.lograft.service.connect.ConnectorStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft connect create}. */
@Command(
        name = "create",
        description = {
            "Validate and create a connector.",
            "Waits up to 30 s for its tasks, and prints their state. Exits with 1 if one fails within 2 s."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft connect create orders.json", "  lograft connect create orders.properties --replace"})
public final class ConnectCreate implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", description = "A JSON or properties file; - for standard input.")
    private Path file;

    @Mixin
    private WorkerOption worker;

    @Mixin
    private OutputOption output;

    @Option(names = "--replace", description = "Replace the configuration if the connector exists.")
    private boolean replace;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException, CommandFailure {
        ConnectorFile connector = ConnectorFile.parse(InputFile.read(file));
        ConnectClient client = worker.client();
        boolean exists = client.names().contains(connector.name());
        if (exists && !replace) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "connector " + Values.shown(connector.name()) + " already exists; add --replace to change it");
        }
        Map<String, String> config = Settings.complete(connector.config(), client);
        Settings.requireValid(config, client, output);
        if (dryRun.isSet()) {
            Terminal.standard().say(dryRun.outcome("", (exists ? "update" : "create") + " the connector"));
            Reports.config(connector.name(), client.mask(config), output);
            return ExitCode.DONE;
        }
        if (exists) {
            client.put(connector.name(), config);
        } else {
            client.create(connector.name(), config, connector.initialState());
        }
        Terminal.standard().say((exists ? "updated" : "created") + " connector " + Values.shown(connector.name()));
        ConnectorStatus status = client.awaitStart(connector.name(), exists);
        Reports.outcome(status, status.firstError().isEmpty(), output);
        return ExitCode.DONE;
    }
}
