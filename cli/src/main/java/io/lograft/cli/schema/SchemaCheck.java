package io.lograft.cli.schema;

import io.lograft.base.text.Values;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.client.SchemaAdmin;
import io.lograft.proto.v1.CheckSchemaRequest;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft schema check}. */
@Command(
        name = "check",
        description = {
            "Check a schema at its subject's compatibility level, without registering it.",
            "Prints each problem, and exits with 1 if there is one."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft schema check orders-value order.avsc"})
public final class SchemaCheck implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private SchemaFile schema;

    @Mixin
    private VersionOption version;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException, CommandFailure {
        CheckSchemaRequest request = CheckSchemaRequest.newBuilder()
                .setSubject(schema.subject())
                .setSchema(schema.read())
                .setVersion(version.number())
                .build();
        Terminal terminal = Terminal.standard();
        List<String> problems;
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            SchemaAdmin schemas = connection.admin().schemas();
            problems = schemas.check(request).join().getProblemsList();
            if (schemas
                    .list(ListSchemaVersionsRequest.newBuilder()
                            .setSubjectPrefix(schema.subject())
                            .setLatestOnly(true)
                            .build())
                    .join()
                    .stream()
                    .noneMatch(latest -> latest.getSubject().equals(schema.subject()))) {
                terminal.say("subject " + Values.shown(schema.subject())
                        + " does not exist, so there is nothing to compare with");
            }
        }
        if (output.json()) {
            SchemaReport.print(new TreeMap<>(Map.of("compatible", problems.isEmpty(), "problems", problems)));
        } else {
            problems.forEach(problem -> System.out.println(Terminal.printable(problem)));
            terminal.say(problems.isEmpty() ? "the schema is compatible" : "the schema is incompatible");
        }
        return problems.isEmpty() ? ExitCode.DONE : ExitCode.FAILED;
    }
}
