package io.lograft.cli.connect;

import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import io.lograft.service.connect.ConnectClient;
import io.lograft.service.connect.ConnectorSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft connect config}. */
@Command(
        name = "config",
        description = "Show or change a connector's settings. Secrets are masked.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft connect config orders", "  lograft connect config orders --set tasks.max=4"})
public final class ConnectConfig implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME", description = "The connector.")
    private String name;

    @Mixin
    private WorkerOption worker;

    @Mixin
    private OutputOption output;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Change a setting.")
    private Map<String, String> changes = new TreeMap<>();

    @Option(names = "--unset", paramLabel = "KEY", description = "Remove a setting.")
    private List<String> removals = new ArrayList<>();

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException, CommandFailure {
        ConnectClient client = worker.client();
        Map<String, String> config = client.config(name);
        if (!changes.isEmpty() || !removals.isEmpty()) {
            removals.forEach(config::remove);
            config.putAll(changes);
            // A source's offsets are keyed by its file name, so a stored relative name must stay.
            config = changes.containsKey("file")
                    ? Settings.complete(config, client)
                    : ConnectorSettings.withDefaults(config);
            Settings.requireValid(config, client, output);
            if (dryRun.isSet()) {
                Terminal.standard().say(dryRun.outcome("", "apply these settings"));
            } else {
                client.put(name, config);
            }
        }
        Reports.config(name, client.mask(config), output);
        return ExitCode.DONE;
    }
}
