package io.lograft.cli.schema;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.client.SchemaAdmin;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.Resolved;
import io.lograft.serde.KnownVersions;
import io.lograft.serde.OtherRegistry;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft schema import}. */
@Command(
        name = "import",
        description = {
            "Copy all schemas from another registry, with their IDs, versions and compatibility levels.",
            "Everything is checked before the first change. Repeat it to copy what was added since."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft schema import --from http://registry.example.org:8081 --dry-run"})
public final class SchemaImport implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Option(
            names = "--from",
            required = true,
            paramLabel = "URL",
            description = "The registry. Put USER:PASSWORD into the URL, or into $" + RegistryOptions.LOGIN + ".")
    private String from = "";

    @Option(names = "--ca", paramLabel = "FILE", description = "Trust this CA certificate for it.")
    private @Nullable Path ca;

    @Option(names = "--drop-contracts", description = "Import schemas that have metadata or rules, without those.")
    private boolean dropContracts;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException, CommandFailure {
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            SchemaAdmin schemas = connection.admin().schemas();
            OtherRegistry source = OtherRegistry.read(RegistryOptions.external(from, ca), dropContracts);
            KnownVersions present = new KnownVersions();
            schemas.list(ListSchemaVersionsRequest.newBuilder()
                            .setIncludeDeleted(true)
                            .build())
                    .join()
                    .forEach(present::add);
            Set<Integer> ids = present.all()
                    .map(version -> version.getRegistered().getId())
                    .collect(Collectors.toSet());
            List<SchemaVersion> missing = new ArrayList<>();
            for (SchemaVersion version : source.inOrder()) {
                if (check(schemas, version, source, present, ids)) {
                    missing.add(version);
                }
            }
            List<SchemaVersion> deleted = new ArrayList<>(source.inOrder());
            deleted.removeIf(version -> !version.getDeleted()
                    || present.newestFirst(version.getSubject())
                            .noneMatch(own -> own.getVersion() == version.getVersion() && !own.getDeleted()));
            // Each before what it references.
            Collections.reverse(deleted);
            if (!dryRun.isSet()) {
                copy(schemas, missing, source);
                deleted.forEach(version -> schemas.delete(DeleteSchemaVersionsRequest.newBuilder()
                                .setSubject(version.getSubject())
                                .setVersion(version.getVersion())
                                .build())
                        .join());
            }
            String what = missing.size() + " of " + source.versions().all().count() + " versions"
                    + (deleted.isEmpty() ? "" : " and " + deleted.size() + " deletions");
            terminal.say(dryRun.outcome("imported " + what, "import " + what));
            if (!source.skipped().isEmpty()) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        source.skipped().size() + " subjects in other contexts were skipped, such as "
                                + Values.shown(source.skipped().get(0)) + "; register their schemas under plain names");
            }
        }
        return ExitCode.DONE;
    }

    /** Returns whether the cluster lacks the version. */
    private static boolean check(
            SchemaAdmin schemas, SchemaVersion version, OtherRegistry source, KnownVersions present, Set<Integer> ids)
            throws CommandFailure {
        Schema schema = version.getRegistered().getSchema();
        try {
            Resolved.of(schema, source.versions());
            if (schema.getReferencesList().stream()
                    .allMatch(reference -> has(present, reference.getSubject(), reference.getVersion()))) {
                return schemas.register(OtherRegistry.request(version)
                                .setValidateOnly(true)
                                .build())
                        .join()
                        .getCreated();
            }
            if (ids.contains(version.getRegistered().getId())
                    || has(present, version.getSubject(), version.getVersion())) {
                throw new LograftException(
                        ErrorCode.SCHEMA_CHANGE_REFUSED,
                        "the cluster has another schema with its ID or number; import into an empty registry");
            }
            return true;
        } catch (CompletionException | LograftException refused) {
            throw failure(version, refused, "nothing was changed");
        }
    }

    private static boolean has(KnownVersions present, String subject, int number) {
        return present.newestFirst(subject).anyMatch(version -> version.getVersion() == number);
    }

    private static void copy(SchemaAdmin schemas, List<SchemaVersion> missing, OtherRegistry source)
            throws CommandFailure {
        for (int i = 0; i < missing.size(); i++) {
            try {
                schemas.register(OtherRegistry.request(missing.get(i)).build()).join();
            } catch (CompletionException refused) {
                throw failure(missing.get(i), refused, i + " of " + missing.size() + " versions were imported");
            }
        }
        source.settings()
                .forEach((subject, settings) -> schemas.alterSettings(AlterSchemaSettingsRequest.newBuilder()
                                .setSubject(subject)
                                .setSet(settings)
                                .build())
                        .join());
    }

    private static CommandFailure failure(SchemaVersion version, RuntimeException failure, String state) {
        Throwable cause =
                Objects.requireNonNullElse(failure instanceof CompletionException ? failure.getCause() : null, failure);
        return new CommandFailure(
                Connection.refusal(failure).map(ExitCode::of).orElse(ExitCode.FAILED),
                "version " + version.getVersion() + " of " + Values.shown(version.getSubject())
                        + " cannot be imported: " + cause.getMessage() + "; " + state);
    }
}
