package io.lograft.cli.link;

import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Json;
import io.lograft.proto.v1.CheckLinkRequest;
import io.lograft.proto.v1.CheckLinkResponse;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft link check}. */
@Command(
        name = "check",
        description = {
            "Report what would stand in the way of a link, and change nothing.",
            "Exits with 1 if a topic could not be copied."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft link check --from kafka1:9092"})
public final class LinkCheck implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private SourceOptions source;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException, CommandFailure {

        CheckLinkRequest request = CheckLinkRequest.newBuilder()
                .setLink(source.link())
                .putAllSourceConfig(source.config())
                .build();
        CheckLinkResponse report = LinkCommand.call(target, links -> links.check(request));
        if (output.json()) {
            Json.print(System.out, json -> {
                json.writeStartObject();
                json.writeNumberField("topics", report.getTopics());
                json.writeNumberField("partitions", report.getPartitions());
                json.writeObjectField("bytes", report.getBytes() < 0 ? null : report.getBytes());
                LinkReport.writeTexts(json, "obstacles", report.getObstaclesList());
                LinkReport.writeTexts(json, "warnings", report.getWarningsList());
                json.writeEndObject();
            });
        } else {
            System.out.println(report.getTopics() + " topics, " + report.getPartitions() + " partitions"
                    + (report.getBytes() < 0 ? "" : ", " + report.getBytes() + " bytes per replica"));
            LinkReport.printTexts("obstacle", report.getObstaclesList());
            LinkReport.printTexts("warning", report.getWarningsList());
        }
        if (report.getObstaclesCount() > 0) {
            throw new CommandFailure(
                    ExitCode.FAILED, "the link could not copy everything; remove the obstacles, or narrow --topics");
        }
        return ExitCode.DONE;
    }
}
