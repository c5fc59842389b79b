package io.lograft.cli.queue;

import io.lograft.base.ErrorCode;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Counts;
import io.lograft.cli.output.Json;
import io.lograft.cli.output.Table;
import io.lograft.client.GroupSummary;
import io.lograft.client.GroupType;
import io.lograft.client.QueueDescription;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft queue list}. */
@Command(
        name = "list",
        description = "List queues with their waiting, in-flight, delayed and dead records.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft queue list", "  lograft queue list --output json"})
public final class QueueList implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException {
        List<QueueDescription> queues = new ArrayList<>();
        try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
            for (GroupSummary group : connection.admin().listGroups().join()) {
                try {
                    if (group.type() == GroupType.SHARE) {
                        queues.add(connection
                                .admin()
                                .queues()
                                .describe(group.group())
                                .join());
                    }
                } catch (CompletionException failure) {
                    if (!Connection.isRefusal(failure, ErrorCode.UNKNOWN_GROUP)) {
                        throw failure;
                    }
                }
            }
        }
        if (output.json()) {
            Json.print(System.out, json -> {
                json.writeStartObject();
                json.writeArrayFieldStart("queues");
                for (QueueDescription queue : queues) {
                    json.writeStartObject();
                    QueueDescribe.writeTotals(json, queue);
                    json.writeEndObject();
                }
                json.writeEndArray();
                json.writeEndObject();
            });
        } else if (queues.isEmpty()) {
            Terminal.standard().say("no queues yet; work in one: lograft consume TOPIC --queue NAME");
        } else {
            Table table = new Table("QUEUE", "WORKERS", "WAITING", "IN-FLIGHT", "DELAYED", "DEAD");
            queues.forEach(queue -> table.row(
                    queue.group().group(),
                    queue.group().members().size(),
                    Counts.shown(queue.waiting(), queue.isWaitingKnown()),
                    queue.inFlight(),
                    queue.delayed(),
                    queue.dead()));
            table.print(System.out);
        }
        return ExitCode.DONE;
    }
}
