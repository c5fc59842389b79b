package io.lograft.cli.node;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.local.LocalCluster;
import io.lograft.cli.local.LocalNode;
import io.lograft.cli.local.LocalService;
import io.lograft.cli.local.NodeProcess;
import io.lograft.cli.output.Json;
import io.lograft.cli.output.Table;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What {@code up} and {@code status} print of a local cluster. */
final class ClusterReport {
    private ClusterReport() {}

    /** Without a cluster: an empty list in JSON, nothing in a table. */
    static void print(Optional<LocalCluster> cluster, OutputOption output) throws IOException {
        if (output.json()) {
            Json.print(System.out, json -> write(json, cluster));
        } else if (cluster.isPresent()) {
            table(cluster.get()).print(System.out);
            printServices(LocalService.enabled(cluster.get()));
            if (cluster.get().isSecure()) {
                System.out.println();
                new Table("CA-FILE", "ADMIN-CONFIG")
                        .row(
                                cluster.get().security().caFile(),
                                cluster.get().security().adminConfig())
                        .print(System.out);
            }
        }
    }

    private static void printServices(List<LocalService> services) {
        if (services.isEmpty()) {
            return;
        }
        Table table = new Table("SERVICE", "STATE", "PID", "URL", "LOG");
        for (LocalService local : services) {
            Optional<NodeProcess> process = local.process();
            table.row(
                    local.service(),
                    state(process),
                    process.map(NodeProcess::pid).orElse(null),
                    local.url(),
                    local.logFile());
        }
        System.out.println();
        table.print(System.out);
    }

    private static Table table(LocalCluster cluster) {
        Table table = new Table("NODE", "STATE", "PID", "CLIENTS", "NODES", "RAFT", "HTTP", "LOG");
        for (LocalNode node : cluster.nodes()) {
            Optional<NodeProcess> process = NodeProcess.of(node);
            table.row(
                    node.id(),
                    state(process),
                    process.map(NodeProcess::pid).orElse(null),
                    node.clientAddress(),
                    node.nodeAddress(),
                    node.raftAddress(),
                    node.httpAddress(),
                    node.logFile());
        }
        return table;
    }

    private static void write(JsonGenerator json, Optional<LocalCluster> cluster) throws IOException {
        json.writeStartObject();
        json.writeStringField(
                "bootstrapServer", cluster.map(LocalCluster::bootstrapServer).orElse(null));
        json.writeStringField(
                "schemaRegistryUrl",
                cluster.map(ClusterReport::schemaRegistryUrl).orElse(null));
        json.writeArrayFieldStart("nodes");
        for (LocalNode node : cluster.map(LocalCluster::nodes).orElse(List.of())) {
            writeNode(json, node);
        }
        json.writeEndArray();
        json.writeArrayFieldStart("services");
        for (LocalService local : cluster.map(LocalService::enabled).orElse(List.of())) {
            json.writeStartObject();
            json.writeStringField("name", local.service().toString());
            json.writeObjectField("pid", local.process().map(NodeProcess::pid).orElse(null));
            json.writeStringField("url", local.url());
            json.writeEndObject();
        }
        json.writeEndArray();
        if (cluster.isPresent() && cluster.get().isSecure()) {
            json.writeObjectFieldStart("security");
            json.writeStringField("caFile", cluster.get().security().caFile().toString());
            json.writeStringField(
                    "adminConfig", cluster.get().security().adminConfig().toString());
            json.writeEndObject();
        }
        json.writeEndObject();
    }

    /** That of a running node, if there is one. */
    private static String schemaRegistryUrl(LocalCluster cluster) {
        LocalNode node = cluster.nodes().stream()
                .filter(each -> NodeProcess.of(each).isPresent())
                .findFirst()
                .orElse(cluster.nodes().get(0));
        return (cluster.isSecure() ? "https://" : "http://") + node.httpAddress();
    }

    private static void writeNode(JsonGenerator json, LocalNode node) throws IOException {
        Optional<NodeProcess> process = NodeProcess.of(node);
        json.writeStartObject();
        json.writeNumberField("id", node.id());
        json.writeStringField("state", state(process));
        json.writeFieldName("pid");
        if (process.isPresent()) {
            json.writeNumber(process.get().pid());
        } else {
            json.writeNull();
        }
        json.writeStringField("clientAddress", node.clientAddress().toString());
        json.writeStringField("nodeAddress", node.nodeAddress().toString());
        json.writeStringField("raftAddress", node.raftAddress().toString());
        json.writeStringField("httpAddress", node.httpAddress().toString());
        json.writeStringField("dataDir", node.dataDirectory().toString());
        json.writeStringField("logFile", node.logFile().toString());
        json.writeEndObject();
    }

    private static String state(Optional<NodeProcess> process) {
        return process.isPresent() ? "running" : "stopped";
    }
}
