package io.lograft.cli.schema;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft schema delete}. */
@Command(
        name = "delete",
        description = {
            "Soft-delete a subject or one of its versions. Its records stay readable.",
            "A second deletion with --permanent removes the schemas, and their records can no longer be decoded."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft schema delete orders-value --version 3", "  lograft schema delete orders-value --permanent"
        })
public final class SchemaDelete implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "SUBJECT", description = "The subject.")
    private String subject = "";

    @Mixin
    private VersionOption version;

    @Option(names = "--permanent", description = "Remove what is soft-deleted already.")
    private boolean permanent;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException, CommandFailure {
        DeleteSchemaVersionsRequest request = DeleteSchemaVersionsRequest.newBuilder()
                .setSubject(subject)
                .setVersion(version.number())
                .setPermanent(permanent)
                .setValidateOnly(dryRun.isSet())
                .build();
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            String what = " the versions "
                    + connection.admin().schemas().delete(request).join().getVersionsList() + " of " + subject;
            String verb = permanent ? "permanently delete" : "soft-delete";
            terminal.say(dryRun.outcome(verb + "d" + what, verb + what));
        }
        return ExitCode.DONE;
    }
}
