package io.lograft.cli.schema;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaResponse;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft schema register}. */
@Command(
        name = "register",
        description = {
            "Add a schema to a subject, and print its ID.",
            "A schema that the subject has already changes nothing. An incompatible one is refused."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft schema register orders-value order.avsc",
            "  lograft schema register orders-value order.proto --reference money.proto=money"
        })
public final class SchemaRegister implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private SchemaFile schema;

    @Option(names = "--normalize", description = "Store the schema in its normalized form.")
    private boolean normalize;

    @Mixin
    private DryRunOption dryRun;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException, CommandFailure {
        RegisterSchemaRequest request = RegisterSchemaRequest.newBuilder()
                .setSubject(schema.subject())
                .setSchema(schema.read())
                .setNormalize(normalize)
                .setValidateOnly(dryRun.isSet())
                .build();
        Terminal terminal = Terminal.standard();
        RegisterSchemaResponse response;
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            response = connection.admin().schemas().register(request).join();
        }
        SchemaVersion version = response.getVersion();
        String what = "version " + version.getVersion() + " of " + version.getSubject();
        terminal.say(
                response.getCreated()
                        ? dryRun.outcome("registered " + what, "register " + what)
                        : "the schema is " + what + " already");
        if (output.json()) {
            SchemaReport.print(SchemaReport.json(version).put("created", response.getCreated()));
        } else if (!dryRun.isSet()) {
            System.out.println(version.getRegistered().getId());
        }
        return ExitCode.DONE;
    }
}
