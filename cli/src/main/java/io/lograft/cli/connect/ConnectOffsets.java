package io.lograft.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Table;
import io.lograft.security.SecretMask;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.JsonTrees;
import io.lograft.service.command.Terminal;
import io.lograft.service.connect.ConnectClient;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft connect offsets}. */
@Command(
        name = "offsets",
        description = "Show or reset a connector's offsets.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft connect offsets orders", "  lograft connect offsets orders --reset"})
public final class ConnectOffsets implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "NAME", description = "The connector.")
    private String name;

    @Mixin
    private WorkerOption worker;

    @Mixin
    private OutputOption output;

    @Option(names = "--reset", description = "Stop the connector and delete its offsets. It starts over when resumed.")
    private boolean reset;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException, CommandFailure {
        ConnectClient client = worker.client();
        String path = ConnectClient.path(name);
        SecretMask mask = client.mask(client.config(name));
        if (reset && dryRun.isSet()) {
            Terminal.standard().say(dryRun.outcome("", "stop the connector and delete these offsets"));
        } else if (reset) {
            client.call("PUT", path + "/stop");
            client.awaitStatus(name, status -> status.isAll("STOPPED"));
            client.resetOffsets(name, mask);
            Terminal.standard().say("stopped the connector and reset its offsets; `lograft connect resume` starts it");
        }
        JsonNode document = client.call("GET", path + "/offsets", null, mask);
        Table table = new Table("PARTITION", "OFFSET");
        for (JsonNode entry : document.path("offsets")) {
            entry.forEach(ConnectOffsets::maskUrls);
            table.row(cell(entry.get("partition")), cell(entry.get("offset")));
        }
        if (output.json()) {
            Reports.json(document);
        } else {
            table.print(System.out);
        }
        return ExitCode.DONE;
    }

    private static String cell(@Nullable JsonNode value) {
        return value == null ? "" : JsonTrees.compact(value);
    }

    /** Some sources identify a partition by its connection URL. */
    private static void maskUrls(JsonNode element) {
        if (element instanceof ObjectNode fields) {
            for (Map.Entry<String, JsonNode> field : fields.properties()) {
                if (field.getValue() instanceof TextNode text) {
                    field.setValue(new TextNode(SecretMask.maskEmbedded(text.asText())));
                }
            }
        }
    }
}
