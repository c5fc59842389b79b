package io.lograft.cli.link;

import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Json;
import io.lograft.proto.v1.DescribeLinksRequest;
import io.lograft.proto.v1.LinkStatus;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft link list}. */
@Command(
        name = "list",
        description = {"List the cluster links."},
        footerHeading = "%nExamples:%n",
        footer = {"  lograft link list", "  lograft link list --output json"})
public final class LinkList implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException {

        List<LinkStatus> all = LinkCommand.call(
                        target, links -> links.describe(DescribeLinksRequest.getDefaultInstance()))
                .getLinksList();
        if (output.json()) {
            Json.print(System.out, json -> {
                json.writeStartObject();
                json.writeArrayFieldStart("links");
                for (LinkStatus link : all) {
                    LinkReport.write(json, link);
                }
                json.writeEndArray();
                json.writeEndObject();
            });
        } else if (all.isEmpty()) {
            Terminal.standard().say("no links found; `lograft link create` adds one");
        } else {
            LinkReport.printLinks(all);
        }
        return ExitCode.DONE;
    }
}
