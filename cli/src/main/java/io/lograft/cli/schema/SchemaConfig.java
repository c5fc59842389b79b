package io.lograft.cli.schema;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.output.Table;
import io.lograft.client.SchemaAdmin;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.DescribeSchemaSettingsRequest;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.schema.Compatibility;
import io.lograft.schema.SchemaJson;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lograft schema config}. */
@Command(
        name = "config",
        description = {"Show or change the compatibility level and the mode of a subject, or of the registry."},
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft schema config",
            "  lograft schema config orders-value --compatibility full-transitive",
            "  lograft schema config --mode readonly"
        })
public final class SchemaConfig implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(
            paramLabel = "SUBJECT",
            arity = "0..1",
            description = "The subject. Default: the registry, whose settings all subjects inherit.")
    private @Nullable String subject;

    @Option(
            names = "--compatibility",
            paramLabel = "LEVEL",
            description = "none, backward, forward or full; the last three also with -transitive.")
    private @Nullable String compatibility;

    @Option(names = "--mode", paramLabel = "MODE", description = "readwrite, readonly, readonly-override or import.")
    private @Nullable String mode;

    @Option(
            names = "--normalize",
            arity = "1",
            paramLabel = "true|false",
            description = "Store new schemas in their normalized form.")
    private @Nullable Boolean normalize;

    @Option(names = "--reset", description = "First remove all settings, so that the inherited ones apply.")
    private boolean reset;

    @Option(names = "--force", description = "Allow the mode import although versions exist.")
    private boolean force;

    @Mixin
    private DryRunOption dryRun;

    @Mixin
    private OutputOption output;

    @Override
    public Integer call() throws IOException, CommandFailure {
        SchemaSettings set = settings();
        String name = Objects.requireNonNullElse(subject, "");
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            SchemaAdmin schemas = connection.admin().schemas();
            if (reset || set.getSerializedSize() > 0) {
                schemas.alterSettings(AlterSchemaSettingsRequest.newBuilder()
                                .setSubject(name)
                                .setSet(set)
                                .setClearConfig(reset)
                                .setClearMode(reset)
                                .setForce(force)
                                .setValidateOnly(dryRun.isSet())
                                .build())
                        .join();
                String what = "the settings of " + (subject == null ? "the registry" : subject);
                terminal.say(dryRun.outcome("changed " + what, "change " + what));
            }
            print(schemas.describeSettings(DescribeSchemaSettingsRequest.newBuilder()
                            .setSubject(name)
                            .build())
                    .join()
                    .getEffective());
        }
        return ExitCode.DONE;
    }

    private SchemaSettings settings() throws CommandFailure {
        SchemaSettings.Builder set = SchemaSettings.newBuilder();
        try {
            if (subject != null && subject.isBlank()) {
                throw new IllegalArgumentException("the subject is empty; omit it to mean the whole registry");
            }
            Optional.ofNullable(compatibility).map(Compatibility::parse).ifPresent(set::setCompatibility);
            Optional.ofNullable(mode).map(SchemaJson::mode).ifPresent(set::setMode);
            Optional.ofNullable(normalize).ifPresent(set::setNormalize);
            return set.build();
        } catch (IllegalArgumentException unknown) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(unknown.getMessage()));
        }
    }

    private void print(SchemaSettings settings) throws IOException {
        String level = Compatibility.name(settings.getCompatibility());
        String modeName = SchemaJson.name(settings.getMode());
        if (output.json()) {
            SchemaReport.print(new TreeMap<>(
                    Map.of("compatibility", level, "mode", modeName, "normalize", settings.getNormalize())));
        } else {
            new Table("COMPATIBILITY", "MODE", "NORMALIZE")
                    .row(level, modeName, settings.getNormalize())
                    .print(System.out);
        }
    }
}
