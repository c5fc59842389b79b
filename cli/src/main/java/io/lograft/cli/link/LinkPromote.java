package io.lograft.cli.link;

import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Json;
import io.lograft.proto.v1.MirrorTopic;
import io.lograft.proto.v1.PromoteLinkRequest;
import io.lograft.proto.v1.PromoteLinkResponse;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft link promote}. */
@Command(
        name = "promote",
        description = {
            "Make mirrored topics writable, once their clients at the source have stopped.",
            "Checks that the source is quiet and the copy complete, and copies the last group offsets."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft link promote old --topics orders", "  lograft link promote old --force"})
public final class LinkPromote implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "NAME", description = "The link.")
    private String name = "";

    @Option(
            names = "--topics",
            paramLabel = "REGEX",
            description = "A pattern for whole topic names. Default: all of the link's.")
    private String topics = "";

    @Option(
            names = "--force",
            description =
                    "For a lost source: check nothing, abort its open transactions, and report what may be missing.")
    private boolean force;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException {

        PromoteLinkRequest request = PromoteLinkRequest.newBuilder()
                .setName(name)
                .setTopics(topics)
                .setForce(force)
                .build();
        PromoteLinkResponse promoted = LinkCommand.call(target, links -> links.promote(request));
        if (output.json()) {
            Json.print(System.out, json -> {
                json.writeStartObject();
                LinkReport.writeTopics(json, promoted.getTopicsList());
                json.writeNumberField("groups", promoted.getGroups());
                LinkReport.writeTexts(json, "warnings", promoted.getWarningsList());
                json.writeEndObject();
            });
        } else if (force) {
            LinkReport.printTopics(promoted.getTopicsList(), true, false);
        }
        LinkReport.warn(promoted.getWarningsList());
        // The response names the topics of earlier promotions too, without their partitions.
        long earlier = promoted.getTopicsList().stream()
                .filter(topic -> topic.getPartitionsCount() == 0)
                .count();
        Terminal.standard()
                .say("promoted " + (promoted.getTopicsCount() - earlier) + " topics"
                        + (earlier == 0 ? "" : " (" + earlier + " more were promoted earlier)")
                        + (force
                                ? "; " + losses(promoted.getTopicsList())
                                : ", with the offsets of " + promoted.getGroups() + " groups"));
        return ExitCode.DONE;
    }

    private static String losses(List<MirrorTopic> topics) {
        long unknown = topics.stream()
                .flatMap(topic -> topic.getPartitionsList().stream())
                .filter(partition -> partition.getLagUnknown() || partition.getSourceEndOffset() < 0)
                .count();
        long known = topics.stream().mapToLong(MirrorTopic::getLagRecords).sum();
        if (unknown == 0) {
            return known + " offsets were not copied yet, and whatever the source takes from now on stays there";
        }
        return "how many records are missing is unknown, because the source's end is unknown for " + unknown
                + " partitions; whatever it took during their lag is missing"
                + (known == 0 ? "" : ", and so are at least " + known + " earlier offsets");
    }
}
