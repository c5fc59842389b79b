package io.lograft.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Table;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import io.lograft.service.connect.ConnectClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft connect plugin list}. */
@Command(
        name = "list",
        description = "List the plugins installed on this machine, and the connectors that a worker has loaded.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft connect plugin list", "  lograft connect plugin list --all"})
public final class PluginList implements Callable<Integer> {
    @Mixin
    private PluginDirectoryOption plugins;

    @Mixin
    private WorkerOption worker;

    @Mixin
    private OutputOption output;

    @Option(names = "--all", description = "Also list converters, transforms and predicates.")
    private boolean all;

    @Override
    public Integer call() throws IOException, CommandFailure {
        ConnectClient client = worker.client();
        JsonNode loaded = JsonNodeFactory.instance.arrayNode();
        try {
            loaded = client.call("GET", "/connector-plugins?connectorsOnly=" + !all);
        } catch (CommandFailure unavailable) {
            Terminal.standard().say("listing only installed plugins: " + unavailable.getMessage());
        }
        if (output.json()) {
            Reports.json(Map.of("installed", installed(), "plugins", loaded));
            return ExitCode.DONE;
        }
        Table table = new Table("PLUGIN", "TYPE", "VERSION");
        for (JsonNode plugin : loaded) {
            table.row(
                    plugin.get("class").asText(),
                    plugin.get("type").asText(),
                    plugin.path("version").asText(""));
        }
        installed().forEach(directory -> table.row(directory, "installed", ""));
        table.print(System.out);
        return ExitCode.DONE;
    }

    private List<String> installed() throws IOException {
        if (!Files.isDirectory(plugins.directory())) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(plugins.directory())) {
            return entries.map(Path::toString).sorted().toList();
        }
    }
}
