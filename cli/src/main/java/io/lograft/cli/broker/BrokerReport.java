package io.lograft.cli.broker;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.cli.output.Json;
import io.lograft.cli.output.Table;
import io.lograft.client.BrokerDescription;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;

/** What is printed of brokers. */
final class BrokerReport {
    private BrokerReport() {}

    static void print(PrintStream out, List<BrokerHoldings> brokers, boolean asJson) throws IOException {
        if (asJson) {
            Json.print(out, json -> write(json, brokers));
            return;
        }
        Table table = new Table("BROKER", "ADDRESS", "RACK", "STATE", "REPLICAS", "LEADERS");
        for (BrokerHoldings each : brokers) {
            BrokerDescription broker = each.broker();
            table.row(broker.id(), broker.address(), broker.rack(), each.state(), each.replicas(), each.leaders());
        }
        table.print(out);
    }

    private static void write(JsonGenerator json, List<BrokerHoldings> brokers) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("brokers");
        for (BrokerHoldings each : brokers) {
            BrokerDescription broker = each.broker();
            json.writeStartObject();
            json.writeNumberField("id", broker.id());
            json.writeStringField("address", broker.address().toString());
            json.writeStringField("rack", broker.rack());
            json.writeBooleanField("fenced", broker.fenced());
            json.writeBooleanField("shuttingDown", broker.shuttingDown());
            json.writeStringField("maintenance", broker.maintenance().name().toLowerCase(Locale.ROOT));
            json.writeNumberField("replicas", each.replicas());
            json.writeNumberField("leaders", each.leaders());
            json.writeNumberField("leavingReplicas", each.leaving().size());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
