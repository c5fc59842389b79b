package io.lograft.cli.queue;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.common.WatchOption;
import io.lograft.cli.completion.GroupNames;
import io.lograft.cli.output.Json;
import io.lograft.cli.output.Table;
import io.lograft.client.QueueDescription;
import io.lograft.diagnostics.lag.QueueCauses;
import io.lograft.proto.v1.QueuePartition;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft queue describe}. */
@Command(
        name = "describe",
        description = "Show a queue's waiting, in-flight, delayed and dead records in each partition.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft queue describe mailer", "  lograft queue describe mailer --watch"})
public final class QueueDescribe implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Mixin
    private WatchOption watch;

    @Parameters(paramLabel = "QUEUE", completionCandidates = GroupNames.class, description = "The queue.")
    private String name;

    @Override
    public Integer call() throws Exception {
        try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
            watch.print(out -> {
                QueueDescription queue = connection.aboutGroup(
                        name, () -> connection.admin().queues().describe(name).join());
                if (output.json()) {
                    Json.print(out, json -> write(json, queue));
                } else {
                    print(out, queue);
                }
            });
        }
        return ExitCode.DONE;
    }

    private static void print(PrintStream out, QueueDescription queue) {
        out.println("queue " + Terminal.printable(queue.group().group()) + ", workers: "
                + queue.group().members().size());
        Table table = new Table("TOPIC", "PARTITION", "START-OFFSET", "WAITING", "IN-FLIGHT", "DELAYED", "DEAD");
        queue.partitions()
                .forEach(each -> table.row(
                        each.getTopic(),
                        each.getPartition(),
                        each.getStartOffset(),
                        each.getWaiting() < 0 ? null : each.getWaiting(),
                        each.getInFlight(),
                        each.getDelayed(),
                        QueueDescription.dead(each)));
        table.print(out);
        QueueCauses.of(queue).forEach(cause -> out.println(cause.cause() + ": " + cause.evidence()));
    }

    static void writeTotals(JsonGenerator json, QueueDescription queue) throws IOException {
        json.writeStringField("name", queue.group().group());
        json.writeNumberField("workers", queue.group().members().size());
        json.writeObjectField("waiting", queue.isWaitingKnown() ? queue.waiting() : null);
        json.writeNumberField("waitingAtLeast", queue.waiting());
        json.writeNumberField("inFlight", queue.inFlight());
        json.writeNumberField("delayed", queue.delayed());
        json.writeNumberField("dead", queue.dead());
    }

    private static void write(JsonGenerator json, QueueDescription queue) throws IOException {
        json.writeStartObject();
        writeTotals(json, queue);
        json.writeArrayFieldStart("partitions");
        for (QueuePartition each : queue.partitions()) {
            json.writeStartObject();
            json.writeStringField("topic", each.getTopic());
            json.writeNumberField("partition", each.getPartition());
            json.writeNumberField("startOffset", each.getStartOffset());
            json.writeObjectField("waiting", each.getWaiting() < 0 ? null : each.getWaiting());
            json.writeNumberField("inFlight", each.getInFlight());
            json.writeNumberField("delayed", each.getDelayed());
            json.writeNumberField("deadPending", each.getDeadPending());
            json.writeNumberField("deadLettered", each.getDeadLettered());
            json.writeNumberField("discarded", each.getDiscarded());
            json.writeBooleanField("windowFull", each.getWindowFull());
            json.writeStringField("problem", each.getProblem());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
