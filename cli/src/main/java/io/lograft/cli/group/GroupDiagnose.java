package io.lograft.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.common.QuantityConverters;
import io.lograft.cli.completion.GroupNames;
import io.lograft.cli.output.Json;
import io.lograft.diagnostics.lag.Diagnosis;
import io.lograft.diagnostics.lag.LagCheck;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lograft group diagnose}. */
@Command(
        name = "diagnose",
        description = {
            "Explain why a group lags, with evidence for each cause.",
            "The causes are no-members, no-commits, no-leader, offset-beyond-end, records-deleted, stuck-member, hot-partition, repeated-rebalances, open-transaction, quota and slow-consumers; for a queue also full-window, hot-key, unreadable-records and dead-letters-blocked."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft group diagnose radar", "  lograft group diagnose radar --window 1m --output json"})
@NullMarked
public final class GroupDiagnose implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Parameters(paramLabel = "GROUP", completionCandidates = GroupNames.class, description = "The group.")
    private String name;

    @Option(
            names = "--window",
            paramLabel = "DURATION",
            converter = QuantityConverters.Seconds.class,
            description =
                    "How long to observe a group that has members; at least twice its commit interval. Default: 12s.")
    private long windowSeconds = LagCheck.WINDOW_DEFAULT_SECONDS;

    @Override
    public Integer call() throws Exception {
        if (windowSeconds < 1) {
            throw new ParameterException(spec.commandLine(), "--window is " + windowSeconds + " s; give at least 1s");
        }
        Terminal terminal = Terminal.standard();
        Executor afterWindow = task -> {
            terminal.say("observing the group for " + windowSeconds + " s ...");
            CompletableFuture.delayedExecutor(windowSeconds, TimeUnit.SECONDS).execute(task);
        };
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Diagnosis diagnosis = connection.aboutGroup(
                    name,
                    () -> new LagCheck(connection.admin(), new SystemClock())
                            .run(name, afterWindow)
                            .join());
            if (output.json()) {
                Json.print(System.out, json -> write(json, diagnosis));
            } else {
                System.out.println(diagnosis.summary());
                diagnosis.causes().forEach(cause -> System.out.println(cause.cause() + ": " + cause.evidence()));
                diagnosis.unchecked().forEach(reason -> System.out.println("not checked: " + reason));
            }
        }
        return ExitCode.DONE;
    }

    private static void write(JsonGenerator json, Diagnosis diagnosis) throws IOException {
        json.writeStartObject();
        json.writeStringField("group", diagnosis.group());
        json.writeObjectField("lag", diagnosis.lag());
        json.writeNumberField("seconds", diagnosis.seconds());
        json.writeObjectField("behind", diagnosis.behind());
        json.writeStringField("summary", diagnosis.summary());
        json.writeArrayFieldStart("causes");
        for (Diagnosis.Cause cause : diagnosis.causes()) {
            json.writeStartObject();
            json.writeStringField("cause", cause.cause());
            json.writeStringField("evidence", cause.evidence());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("unchecked");
        for (String reason : diagnosis.unchecked()) {
            json.writeString(reason);
        }
        json.writeEndArray();
        json.writeEndObject();
    }
}
