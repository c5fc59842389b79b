package io.lograft.cli.schema;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Table;
import io.lograft.client.SchemaAdmin;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.SchemaJson;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft schema list}. */
@Command(
        name = "list",
        description = {"List the subjects with their latest versions, or all versions of one subject."},
        footerHeading = "%nExamples:%n",
        footer = {"  lograft schema list", "  lograft schema list orders-value --deleted"})
public final class SchemaList implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "SUBJECT", arity = "0..1", description = "The subject.")
    private @Nullable String subject;

    @Option(names = "--deleted", description = "Include soft-deleted versions.")
    private boolean deleted;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException {
        ListSchemaVersionsRequest.Builder request = ListSchemaVersionsRequest.newBuilder()
                .setIncludeDeleted(deleted)
                .setLatestOnly(subject == null);
        if (subject != null) {
            request.setSubject(subject);
        }
        Terminal terminal = Terminal.standard();
        List<SchemaVersion> versions;
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            SchemaAdmin schemas = connection.admin().schemas();
            versions = schemas.list(request.build()).join();
            if (deleted && subject == null) {
                // A subject whose highest version is deleted may still have a live one.
                versions = Stream.concat(
                                schemas.list(request.setIncludeDeleted(false).build()).join().stream(),
                                versions.stream())
                        .distinct()
                        .sorted(Comparator.comparing(SchemaVersion::getSubject))
                        .toList();
            }
        }
        if (output.json()) {
            SchemaReport.print(
                    Map.of("schemas", versions.stream().map(SchemaReport::json).toList()));
        } else if (versions.isEmpty()) {
            terminal.say("no subjects found; `lograft schema register` adds one");
        } else {
            Table table = new Table("SUBJECT", "VERSION", "ID", "TYPE");
            versions.forEach(version -> table.row(
                    version.getSubject(),
                    version.getVersion() + (version.getDeleted() ? " (deleted)" : ""),
                    version.getRegistered().getId(),
                    SchemaJson.name(version.getRegistered().getSchema().getType())));
            table.print(System.out);
        }
        return ExitCode.DONE;
    }
}
