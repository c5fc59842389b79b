package io.lograft.cli.reassign;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.base.ByteCount;
import io.lograft.cli.output.Json;
import io.lograft.cli.output.Table;
import io.lograft.client.BalancePlan;
import io.lograft.client.BalancePlan.BrokerLoad;
import io.lograft.client.BalancePlan.PlannedPartition;
import java.io.IOException;
import java.io.PrintStream;
import java.util.OptionalLong;

/** What is printed of a plan: what becomes of each partition and why, and what each broker has before and after. */
public final class BalanceReport {
    private BalanceReport() {}

    public static void print(PrintStream out, BalancePlan plan, boolean asJson) throws IOException {
        if (asJson) {
            Json.print(out, json -> write(json, plan));
            return;
        }
        if (!plan.partitions().isEmpty()) {
            Table partitions = new Table("PARTITION", "REPLICAS", "TARGET", "LEADER", "SIZE", "REASON");
            for (PlannedPartition each : plan.partitions()) {
                partitions.row(
                        each.partition().topic() + ":" + each.partition().partition(),
                        ReassignmentReport.list(each.replicas()),
                        ReassignmentReport.list(each.target()),
                        each.leader() < 0 ? "none" : each.leader(),
                        ByteCount.text(each.bytes()),
                        each.reason());
            }
            partitions.print(out);
            out.println();
        }
        Table brokers = new Table("BROKER", "REPLICAS", "AFTER", "LEADERS", "AFTER", "STORED", "AFTER", "AVAILABLE");
        for (BrokerLoad each : plan.brokers()) {
            brokers.row(
                    each.broker(),
                    each.replicas(),
                    each.replicasAfter(),
                    each.leaders(),
                    each.leadersAfter(),
                    size(each.bytes()),
                    size(each.bytesAfter()),
                    size(each.roomBytes()));
        }
        brokers.print(out);
        plan.blocked().forEach(why -> out.println("blocked: " + why));
    }

    private static String size(OptionalLong bytes) {
        return bytes.isPresent() ? ByteCount.text(bytes.getAsLong()) : "?";
    }

    private static void write(JsonGenerator json, BalancePlan plan) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("partitions");
        for (PlannedPartition each : plan.partitions()) {
            json.writeStartObject();
            json.writeStringField("topic", each.partition().topic());
            json.writeNumberField("partition", each.partition().partition());
            ReassignmentReport.write(json, "replicas", each.replicas());
            ReassignmentReport.write(json, "target", each.target());
            json.writeNumberField("leader", each.leader());
            json.writeStringField("reason", each.reason());
            json.writeNumberField("bytes", each.bytes());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("brokers");
        for (BrokerLoad each : plan.brokers()) {
            json.writeStartObject();
            json.writeNumberField("id", each.broker());
            json.writeNumberField("replicas", each.replicas());
            json.writeNumberField("replicasAfter", each.replicasAfter());
            json.writeNumberField("leaders", each.leaders());
            json.writeNumberField("leadersAfter", each.leadersAfter());
            write(json, "bytes", each.bytes());
            write(json, "bytesAfter", each.bytesAfter());
            write(json, "roomBytes", each.roomBytes());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("blocked");
        for (String why : plan.blocked()) {
            json.writeString(why);
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, String field, OptionalLong bytes) throws IOException {
        if (bytes.isPresent()) {
            json.writeNumberField(field, bytes.getAsLong());
        }
    }
}
