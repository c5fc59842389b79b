package io.lograft.cli.connect;

import io.lograft.base.text.Values;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import io.lograft.service.connect.ConnectClient;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft connect delete}. */
@Command(
        name = "delete",
        description = "Delete a connector. Its topics and offsets are kept.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft connect delete orders"})
public final class ConnectDelete implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME", description = "The connector.")
    private String name;

    @Mixin
    private WorkerOption worker;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException, CommandFailure {
        ConnectClient client = worker.client();
        client.call(dryRun.isSet() ? "GET" : "DELETE", ConnectClient.path(name));
        Terminal.standard()
                .say(dryRun.outcome(
                        "deleted connector " + Values.shown(name), "delete connector " + Values.shown(name)));
        if (output.json()) {
            Reports.json(Map.of("name", name, "deleted", !dryRun.isSet()));
        }
        return ExitCode.DONE;
    }
}
