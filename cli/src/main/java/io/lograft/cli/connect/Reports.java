package io.lograft.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Table;
import io.lograft.security.SecretMask;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.JsonTrees;
import io.lograft.service.connect.ConnectClient;
import io.lograft.service.connect.ConnectorStatus;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The output that several Connect commands share. */
final class Reports {
    private Reports() {}

    /** Adds {@code hasCopied} to a connector's JSON. Many connectors wait without an error for a file or table that does not exist. */
    static Optional<String> noteIdleness(ConnectClient worker, ConnectorStatus status, ObjectNode document) {
        Boolean hasCopied = worker.hasCopied(status.name());
        document.put("hasCopied", hasCopied);
        return Boolean.FALSE.equals(hasCopied) && status.isAll("RUNNING")
                ? Optional.of("it has not copied a record yet; check that its file, table or topic exists")
                : Optional.empty();
    }

    /** Prints a document. The fields of a map are sorted. */
    static void json(Object document) {
        Object ordered = document instanceof Map<?, ?> fields ? new TreeMap<>(fields) : document;
        System.out.writeBytes((JsonTrees.pretty(ordered) + "\n").getBytes(UTF_8));
        System.out.flush();
    }

    static void status(ConnectorStatus status, OutputOption output) {
        if (output.json()) {
            json(status);
            return;
        }
        Table table = new Table("CONNECTOR", "TASK", "STATE", "WORKER", "ERROR");
        table.row(status.name(), "", status.state(), status.worker(), status.error());
        status.tasks().forEach(task -> table.row(status.name(), task.id(), task.state(), task.worker(), task.error()));
        table.print(System.out);
    }

    /** Prints the status after a change, and fails unless the change has taken effect. */
    static void outcome(ConnectorStatus status, boolean reached, OutputOption output) throws CommandFailure {
        status(status, output);
        if (!reached) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    status.firstError().isPresent()
                            ? "the connector or a task has failed; fix the cause, then run `lograft connect restart`"
                            : "the change has not taken effect yet; follow it with `lograft connect status`");
        }
    }

    static void config(String name, SecretMask mask, OutputOption output) {
        if (output.json()) {
            json(Map.of("name", name, "config", mask.config()));
            return;
        }
        Table table = new Table("KEY", "VALUE");
        mask.config().forEach(table::row);
        table.print(System.out);
    }
}
