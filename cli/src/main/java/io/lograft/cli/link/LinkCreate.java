package io.lograft.cli.link;

import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.QuantityConverters;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft link create}. */
@Command(
        name = "create",
        description = {
            "Start mirroring topics and group offsets from another cluster.",
            "A local topic that was promoted in the source becomes its mirror, without being copied again."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft link create old --from kafka1:9092",
            "  lograft link create old --from kafka1:9093 --source-config kafka.properties --topics 'orders.*' --acls"
        })
public final class LinkCreate implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "NAME", description = "The link.")
    private String name = "";

    @Mixin
    private SourceOptions source;

    @Option(
            names = "--rate",
            paramLabel = "SIZE/s",
            converter = QuantityConverters.Bytes.class,
            description = "Bytes per second that each broker may fetch, such as 50MiB/s; 0 for no limit.")
    private long rate;

    @Option(
            names = "--truncate",
            description = "On a failback, delete the local records that never reached the source.")
    private boolean truncate;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException {

        CreateLinkRequest request = CreateLinkRequest.newBuilder()
                .setLink(source.link().setName(name).setRateBytes(rate).setTruncate(truncate))
                .putAllSourceConfig(source.config())
                .setValidateOnly(dryRun.isSet())
                .build();
        LinkReport.warn(LinkCommand.call(target, links -> links.create(request)).getWarningsList());
        Terminal.standard()
                .say(dryRun.outcome(
                        "created link " + name + "; `lograft link status " + name + "` shows its progress",
                        "create link " + name));
        return ExitCode.DONE;
    }
}
