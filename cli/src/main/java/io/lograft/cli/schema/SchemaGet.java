package io.lograft.cli.schema;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.model.JsonText;
import io.lograft.serde.SchemaRegistry;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft schema get}. */
@Command(
        name = "get",
        description = {"Print the latest schema of a subject, one of its versions, or the schema of an ID."},
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft schema get orders-value",
            "  lograft schema get orders-value --version 1",
            "  lograft schema get --id 7 --output json"
        })
public final class SchemaGet implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(paramLabel = "SUBJECT", arity = "0..1", description = "The subject.")
    private @Nullable String subject;

    @Mixin
    private VersionOption version;

    @Option(names = "--id", paramLabel = "ID", description = "A schema ID, instead of a subject.")
    private @Nullable Integer id;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException, CommandFailure {
        int number = version.number();
        if ((subject == null) == (id == null) || (id != null && number != 0)) {
            throw new CommandFailure(ExitCode.USAGE, "name either a subject, with or without --version, or an --id");
        }
        try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
            SchemaRegistry registry = SchemaRegistry.of(connection.admin());
            if (id != null) {
                RegisteredSchema found = registry.byId(id);
                print(found.getSchema(), SchemaReport.json(found));
            } else {
                SchemaVersion found = registry.version(Objects.requireNonNull(subject), number);
                print(found.getRegistered().getSchema(), SchemaReport.json(found));
            }
        }
        return ExitCode.DONE;
    }

    private void print(Schema schema, ObjectNode json) throws IOException {
        if (output.json()) {
            SchemaReport.print(json);
        } else if (schema.getType() == SchemaType.SCHEMA_TYPE_PROTOBUF) {
            String text = schema.getText().stripTrailing().replaceAll("[\\p{Cc}&&[^\\n\\t]]", "");
            System.out.writeBytes((text + "\n").getBytes(StandardCharsets.UTF_8));
        } else {
            SchemaReport.print(JsonText.schema(schema.getText()));
        }
    }
}
