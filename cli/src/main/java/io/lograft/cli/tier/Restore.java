package io.lograft.cli.tier;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Json;
import io.lograft.cli.output.Table;
import io.lograft.proto.v1.RestoreRequest;
import io.lograft.proto.v1.RestoreResponse;
import io.lograft.proto.v1.RestoredTopic;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft restore}. */
@Command(
        name = "restore",
        description = {
            "Restore a lost cluster from its tiered storage into this new, empty one.",
            "Brings back topics, settings, users, ACLs, quotas, schemas, group offsets and the records of tiered topics.",
            "Only reads the old store. After an interruption, run it again."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft restore --from s3://backups/east --dry-run", "  lograft restore --from s3://backups/east"})
public final class Restore implements Callable<Integer> {
    private static final Duration STEP_LIMIT = Duration.ofMinutes(5);

    @Mixin
    private ConnectionOptions target;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "URL",
            description = "The lost cluster's remote.storage.url, as the brokers reach it.")
    private String from = "";

    @Option(names = "--skip-topics", split = ",", paramLabel = "NAME", description = "Topics to leave out.")
    private List<String> skipTopics = List.of();

    @Option(
            names = "--max-replication-factor",
            paramLabel = "N",
            description = "Give no topic more replicas. Default: as many as it had.")
    private int factorMax;

    @Option(
            names = "--keep-connector-offsets",
            description = "Restore Connect's offsets topic, although sources may then skip records.")
    private boolean keepConnectorOffsets;

    @Mixin
    private DryRunOption dryRun;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException {
        Terminal terminal = Terminal.standard();
        RestoreResponse.Builder all = RestoreResponse.newBuilder();
        RestoreRequest.Builder request = RestoreRequest.newBuilder()
                .setFrom(from)
                .setDryRun(dryRun.isSet())
                .addAllSkipTopics(skipTopics)
                .setKeepConnectorOffsets(keepConnectorOffsets)
                .setMaxReplicationFactor(factorMax);
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            do {
                RestoreResponse step = connection
                        .admin()
                        .within(STEP_LIMIT)
                        .restore(request.build())
                        .join();
                if (!step.getCursor().isEmpty() && !step.getActivity().equals(all.getActivity())) {
                    terminal.say(step.getActivity());
                }
                all.mergeFrom(step);
                request.setCursor(step.getCursor());
            } while (!request.getCursor().isEmpty());
        }
        RestoreResponse report = all.build();
        if (output.json()) {
            Json.print(System.out, json -> write(json, report));
        } else {
            print(report);
        }
        String what = report.getTopicsCount() + " topics, with the metadata of " + time(report.getMetadataAtMs());
        terminal.say(dryRun.outcome("restored " + what, "restore " + what));
        if (!report.getObstacle().isEmpty()) {
            terminal.say("a restore into this cluster would be refused: " + report.getObstacle());
            return ExitCode.FAILED;
        }
        return ExitCode.DONE;
    }

    private static void print(RestoreResponse report) {
        Table table = new Table("TOPIC", "PARTITIONS", "REPLICAS", "OFFSETS", "GROUPS", "COMPLETE UNTIL");
        for (RestoredTopic topic : report.getTopicsList()) {
            table.row(
                    topic.getName(),
                    topic.getPartitions(),
                    topic.getReplicationFactor(),
                    topic.getOffsets(),
                    topic.getGroups(),
                    topic.getTiered() ? time(topic.getCompleteUntilMs()) : "no records: not tiered");
        }
        table.print(System.out);
    }

    private static String time(long wallMs) {
        return wallMs == 0
                ? "unknown"
                : Instant.ofEpochMilli(wallMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static void write(JsonGenerator json, RestoreResponse report) throws IOException {
        json.writeStartObject();
        json.writeNumberField("metadataAtMs", report.getMetadataAtMs());
        json.writeStringField("obstacle", report.getObstacle());
        json.writeArrayFieldStart("topics");
        for (RestoredTopic topic : report.getTopicsList()) {
            json.writeStartObject();
            json.writeStringField("name", topic.getName());
            json.writeNumberField("partitions", topic.getPartitions());
            json.writeNumberField("replicationFactor", topic.getReplicationFactor());
            json.writeBooleanField("tiered", topic.getTiered());
            json.writeNumberField("offsets", topic.getOffsets());
            json.writeNumberField("groups", topic.getGroups());
            json.writeNumberField("completeUntilMs", topic.getCompleteUntilMs());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
