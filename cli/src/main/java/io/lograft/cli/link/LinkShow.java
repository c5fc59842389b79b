package io.lograft.cli.link;

import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Json;
import io.lograft.proto.v1.DescribeLinksRequest;
import io.lograft.proto.v1.LinkStatus;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft link status}. */
@Command(
        name = "status",
        description = {"Show the state and lag of a link's topics, and its problems."},
        footerHeading = "%nExamples:%n",
        footer = {"  lograft link status old", "  lograft link status old --partitions --output json"})
public final class LinkShow implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "NAME", description = "The link.")
    private String name = "";

    @Option(names = "--partitions", description = "Show each partition.")
    private boolean partitions;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException, CommandFailure {

        DescribeLinksRequest request = DescribeLinksRequest.newBuilder()
                .setName(name)
                .setWithPartitions(partitions)
                .build();
        List<LinkStatus> found =
                LinkCommand.call(target, links -> links.describe(request)).getLinksList();
        if (name.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "the link's name is empty; `lograft link list` shows the links");
        }
        if (output.json()) {
            Json.print(System.out, json -> LinkReport.write(json, found.get(0)));
        } else {
            LinkReport.printLinks(found);
            System.out.println();
            LinkReport.printTopics(
                    found.get(0).getTopicsList(),
                    partitions,
                    found.get(0).getLink().getPaused());
            LinkReport.printTexts("problem", found.get(0).getProblemsList());
        }
        return ExitCode.DONE;
    }
}
