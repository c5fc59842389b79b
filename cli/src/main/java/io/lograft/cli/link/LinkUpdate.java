package io.lograft.cli.link;

import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.QuantityConverters;
import io.lograft.proto.v1.AlterLinkRequest;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft link update}. */
@Command(
        name = "update",
        description = {"Change a link's source, login, topics or rate."},
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft link update old --rate 50MiB/s",
            "  lograft link update old --source-config new-password.properties"
        })
public final class LinkUpdate implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "NAME", description = "The link.")
    private String name = "";

    @Option(names = "--from", paramLabel = "BOOTSTRAP", description = "Other brokers of the same source.")
    private @Nullable String from;

    @Option(
            names = "--topics",
            paramLabel = "REGEX",
            description = "The pattern for further topics. Those that are mirrored stay so.")
    private @Nullable String topics;

    @Option(
            names = "--source-config",
            paramLabel = "FILE",
            description = "A Kafka client's properties file with the TLS and login settings for the source.")
    private @Nullable Path config;

    @Option(
            names = "--rate",
            paramLabel = "SIZE/s",
            converter = QuantityConverters.Bytes.class,
            description = "Bytes per second that each broker may fetch, such as 50MiB/s; 0 for no limit.")
    private @Nullable Long rate;

    @Option(
            names = "--truncate",
            description = "On a failback, delete the local records that never reached the source.")
    private boolean truncate;

    @Override
    public Integer call() throws IOException, CommandFailure {

        AlterLinkRequest.Builder request = AlterLinkRequest.newBuilder().putAllSourceConfig(SourceConfig.read(config));
        Optional.ofNullable(from).ifPresent(request::setBootstrapServers);
        Optional.ofNullable(topics).ifPresent(request::setTopics);
        Optional.ofNullable(rate).ifPresent(request::setRateBytes);
        if (truncate) {
            request.setTruncate(true);
        }
        if (request.build().equals(AlterLinkRequest.getDefaultInstance())) {
            throw new CommandFailure(
                    ExitCode.USAGE, "nothing to change; give --from, --topics, --source-config, --rate or --truncate");
        }
        LinkCommand.call(target, links -> links.alter(request.setName(name).build()));
        Terminal.standard().say("updated link " + name);
        return ExitCode.DONE;
    }
}
