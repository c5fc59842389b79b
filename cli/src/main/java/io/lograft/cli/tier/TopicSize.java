package io.lograft.cli.tier;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.base.ByteCount;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.completion.TopicNames;
import io.lograft.cli.output.Json;
import io.lograft.cli.output.Table;
import io.lograft.client.Admin;
import io.lograft.client.BrokerDescription;
import io.lograft.proto.v1.RemotePartition;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft topic size}. */
@Command(
        name = "size",
        description = "Show each topic's size on the brokers' disks, with all replicas, and in tiered storage.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft topic size", "  lograft topic size flights --output json"})
public final class TopicSize implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Parameters(
            paramLabel = "NAME",
            arity = "0..*",
            completionCandidates = TopicNames.class,
            description = "Topics. Default: all.")
    private List<String> names = List.of();

    private static final class Size {
        long localBytes;
        long remoteBytes;
        long lagMs;
        boolean tiered;
        String problem = "";

        void add(RemotePartition partition) {
            tiered = true;
            remoteBytes += partition.getRemoteBytes();
            lagMs = Math.max(lagMs, partition.getLagMs());
            problem = partition.getProblem().isEmpty()
                    ? problem
                    : "partition " + partition.getPartition() + ": " + partition.getProblem();
        }
    }

    @Override
    public Integer call() throws Exception {
        Map<String, Size> sizes = new TreeMap<>();
        try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
            Admin admin = connection.admin();
            for (String name : names) {
                connection.about(name, () -> admin.describeTopic(name).join());
            }
            for (BrokerDescription broker : admin.describeCluster().join().brokers()) {
                if (broker.fenced()) {
                    Terminal.standard().say("broker " + broker.id() + " is out of service, and is not counted");
                    continue;
                }
                admin.describeStorage(broker.id())
                        .join()
                        .replicas()
                        .forEach(replica ->
                                sizes.computeIfAbsent(replica.partition().topic(), topic -> new Size()).localBytes +=
                                        replica.bytes());
                admin.describeRemoteStorage(broker.id())
                        .join()
                        .getPartitionsList()
                        .forEach(partition -> sizes.computeIfAbsent(partition.getTopic(), topic -> new Size())
                                .add(partition));
            }
        }
        sizes.keySet().removeIf(name -> !names.isEmpty() && !names.contains(name));
        if (output.json()) {
            Json.print(System.out, json -> write(json, sizes));
        } else {
            Table table = new Table("TOPIC", "LOCAL", "REMOTE", "UPLOAD LAG", "PROBLEM");
            sizes.forEach((name, size) -> table.row(
                    name,
                    ByteCount.text(size.localBytes),
                    size.tiered ? ByteCount.text(size.remoteBytes) : "-",
                    size.tiered ? size.lagMs / 1_000 + " s" : "-",
                    size.problem.isEmpty() ? "-" : size.problem));
            table.print(System.out);
        }
        return ExitCode.DONE;
    }

    private static void write(JsonGenerator json, Map<String, Size> sizes) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("topics");
        for (Map.Entry<String, Size> topic : sizes.entrySet()) {
            Size size = topic.getValue();
            json.writeStartObject();
            json.writeStringField("name", topic.getKey());
            json.writeNumberField("localBytes", size.localBytes);
            json.writeBooleanField("tiered", size.tiered);
            json.writeNumberField("remoteBytes", size.remoteBytes);
            json.writeNumberField("uploadLagMs", size.lagMs);
            json.writeStringField("problem", size.problem);
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
