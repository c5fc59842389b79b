package io.lograft.cli.transaction;

import io.lograft.base.TopicPartition;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.completion.TopicNames;
import io.lograft.cli.output.Json;
import io.lograft.client.ProducerDescription;
import io.lograft.client.TransactionDescription;
import io.lograft.client.TransactionState;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lograft transaction abort}. */
@Command(
        name = "abort",
        description = {
            "Abort the open transaction of an ID. Its producer can continue with a new one.",
            "With --topic, --partition and --producer-id, abort a hanging transaction: one that is open in a partition but at no coordinator. `lograft cluster health` reports those."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft transaction abort billing-1",
            "  lograft transaction abort --topic orders --partition 2 --producer-id 4001 --dry-run"
        })
public final class TransactionAbort implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun;

    @Parameters(paramLabel = "ID", arity = "0..1", description = "The transactional ID.")
    private @Nullable String id;

    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            completionCandidates = TopicNames.class,
            description = "The hanging transaction's topic.")
    private @Nullable String topic;

    @Option(names = "--partition", paramLabel = "P", description = "The hanging transaction's partition.")
    private @Nullable Integer partition;

    @Option(names = "--producer-id", paramLabel = "N", description = "The hanging transaction's producer ID.")
    private @Nullable Long producerId;

    @Override
    public Integer call() throws IOException, CommandFailure {
        if (id != null && topic == null && partition == null && producerId == null) {
            abort(id);
        } else if (id == null && topic != null && partition != null && partition >= 0 && producerId != null) {
            abortHanging(new TopicPartition(topic, partition), producerId);
        } else {
            throw new ParameterException(
                    spec.commandLine(),
                    "specify either a transactional ID, or all of --topic, --partition (0 or more) and --producer-id");
        }
        return ExitCode.DONE;
    }

    private void abort(String transactionalId) throws IOException, CommandFailure {
        String name = "transaction " + Terminal.printable(transactionalId);
        try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
            TransactionDescription transaction =
                    connection.admin().describeTransaction(transactionalId).join();
            if (transaction.state() != TransactionState.ONGOING) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        name + " is in state " + TransactionReport.state(transaction)
                                + "; only an ongoing one can be aborted");
            }
            if (!dryRun.isSet()) {
                connection.admin().abortTransaction(transactionalId).join();
            }
        }
        report(name, json -> json.writeStringField("transactionalId", transactionalId));
    }

    private void abortHanging(TopicPartition where, long producer) throws IOException, CommandFailure {
        try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
            ProducerDescription hanging = new HangingCheck(connection.admin(), where, producer).verify();
            if (!dryRun.isSet()) {
                connection.admin().abortHangingTransaction(hanging).join();
            }
        }
        report("the transaction of producer " + producer + " in " + where, json -> {
            TransactionReport.writePartition(json, where);
            json.writeNumberField("producerId", producer);
        });
    }

    private void report(String name, Json.Content fields) throws IOException {
        if (!output.json()) {
            Terminal.standard().say(dryRun.outcome("aborted " + name, "abort " + name));
            return;
        }
        Json.print(System.out, json -> {
            json.writeStartObject();
            fields.write(json);
            json.writeBooleanField("aborted", !dryRun.isSet());
            json.writeEndObject();
        });
    }
}
