package io.lograft.cli.link;

import io.lograft.cli.common.ConnectionOptions;
import io.lograft.proto.v1.DeleteLinkRequest;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft link delete}. */
@Command(
        name = "delete",
        description = {"Delete a link and its credentials. Promoted topics stay."},
        footerHeading = "%nExamples:%n",
        footer = {"  lograft link delete old"})
public final class LinkDelete implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "NAME", description = "The link.")
    private String name = "";

    @Option(names = "--delete-topics", description = "Also delete the topics that it still mirrors.")
    private boolean deleteTopics;

    @Override
    public Integer call() throws IOException {

        LinkCommand.call(
                target,
                links -> links.delete(DeleteLinkRequest.newBuilder()
                        .setName(name)
                        .setDeleteTopics(deleteTopics)
                        .build()));
        Terminal.standard().say("deleted link " + name);
        return ExitCode.DONE;
    }
}
