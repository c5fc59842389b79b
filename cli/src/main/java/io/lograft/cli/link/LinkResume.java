package io.lograft.cli.link;

import io.lograft.cli.common.ConnectionOptions;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft link resume}. */
@Command(
        name = "resume",
        description = {"Continue copying, and verify stopped partitions again."},
        footerHeading = "%nExamples:%n",
        footer = {"  lograft link resume old"})
public final class LinkResume implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "NAME", description = "The link.")
    private String name = "";

    @Option(names = "--keep-deleted-keys", description = "Continue compacted topics that may have missed tombstones.")
    private boolean keepDeletedKeys;

    @Option(
            names = "--skip-deleted-records",
            description = "Continue stopped partitions whose next records the source has deleted or compacted.")
    private boolean skipDeletedRecords;

    @Override
    public Integer call() throws IOException {

        AlterLinkRequest request = AlterLinkRequest.newBuilder()
                .setName(name)
                .setPaused(false)
                .setKeepDeletedKeys(keepDeletedKeys)
                .setSkipDeletedRecords(skipDeletedRecords)
                .build();
        LinkCommand.call(target, links -> links.alter(request));
        Terminal.standard().say("resumed link " + name);
        return ExitCode.DONE;
    }
}
