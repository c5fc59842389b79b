package io.lograft.cli.link;

import io.lograft.cli.common.ConnectionOptions;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code lograft link pause}. */
@Command(
        name = "pause",
        description = {"Stop copying. The mirrored topics stay readable."},
        footerHeading = "%nExamples:%n",
        footer = {"  lograft link pause old"})
public final class LinkPause implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "NAME", description = "The link.")
    private String name = "";

    @Override
    public Integer call() throws IOException {

        AlterLinkRequest request =
                AlterLinkRequest.newBuilder().setName(name).setPaused(true).build();
        LinkCommand.call(target, links -> links.alter(request));
        Terminal.standard().say("paused link " + name);
        return ExitCode.DONE;
    }
}
