package io.lograft.cli.transaction;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.base.TopicPartition;
import io.lograft.cli.output.Table;
import io.lograft.client.TransactionDescription;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Transactions as a table and as JSON. */
final class TransactionReport {
    private TransactionReport() {}

    static Table table(List<TransactionDescription> transactions) {
        Table table = new Table("TRANSACTIONAL-ID", "STATE", "PRODUCER-ID", "EPOCH", "STARTED", "TIMEOUT-MS");
        for (TransactionDescription each : transactions) {
            table.row(
                    each.transactionalId(),
                    state(each),
                    each.producerId(),
                    each.producerEpoch(),
                    each.startedAtMs() < 0 ? "-" : Instant.ofEpochMilli(each.startedAtMs()),
                    each.timeoutMs());
        }
        return table;
    }

    static void writeFields(JsonGenerator json, TransactionDescription transaction) throws IOException {
        json.writeStringField("transactionalId", transaction.transactionalId());
        json.writeStringField("state", state(transaction));
        json.writeNumberField("producerId", transaction.producerId());
        json.writeNumberField("producerEpoch", transaction.producerEpoch());
        json.writeNumberField("startedAtMs", transaction.startedAtMs());
        json.writeNumberField("timeoutMs", transaction.timeoutMs());
    }

    static void writePartition(JsonGenerator json, TopicPartition partition) throws IOException {
        json.writeStringField("topic", partition.topic());
        json.writeNumberField("partition", partition.partition());
    }

    static String state(TransactionDescription transaction) {
        return transaction.state().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
