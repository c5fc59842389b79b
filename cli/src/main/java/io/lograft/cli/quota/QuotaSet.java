package io.lograft.cli.quota;

import io.lograft.base.text.Quantity;
import io.lograft.base.text.Values;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.QuantityConverters;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code lograft quota set}. */
@Command(
        name = "set",
        description = {
            "Set rate limits. Limits that are not given stay as they are.",
            "For each limit the most specific quota applies: a user's before a client ID's, a name before a default."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft quota set --user alice --produce-rate 10MiB/s --fetch-rate 50MiB/s",
            "  lograft quota set --default-user --request-rate 1000/s"
        })
public final class QuotaSet implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private EntityOptions whose;

    @Option(
            names = "--produce-rate",
            paramLabel = "SIZE/s",
            converter = QuantityConverters.Bytes.class,
            description = "Bytes per second that each node accepts, such as 10MiB/s.")
    private @Nullable Long produce;

    @Option(
            names = "--fetch-rate",
            paramLabel = "SIZE/s",
            converter = QuantityConverters.Bytes.class,
            description = "Bytes per second that each node sends.")
    private @Nullable Long fetch;

    @Option(
            names = "--request-rate",
            paramLabel = "N/s",
            converter = PerSecond.class,
            description = "Requests per second to each node.")
    private @Nullable Long requests;

    @Mixin
    private DryRunOption dryRun;

    static final class PerSecond implements ITypeConverter<Long> {
        @Override
        public Long convert(String text) {
            return Quantity.COUNT
                    .tryParse(text.replaceFirst("/s$", ""))
                    .orElseThrow(() -> new TypeConversionException(
                            Values.shown(text) + " is not a rate; give a whole number such as 500 or 500/s"));
        }
    }

    @Override
    public Integer call() throws IOException {
        AlterQuotaRequest.Builder request =
                AlterQuotaRequest.newBuilder().setEntity(whose.entity()).setValidateOnly(dryRun.isSet());
        List<String> changes = new ArrayList<>();
        add(request, changes, Limit.PRODUCE, "produce-rate", produce);
        add(request, changes, Limit.FETCH, "fetch-rate", fetch);
        add(request, changes, Limit.REQUESTS, "request-rate", requests);
        if (changes.isEmpty()) {
            throw whose.usage("no limit is given; add --produce-rate, --fetch-rate or --request-rate");
        }
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            connection.admin().security().alterQuota(request.build()).join();
        }
        String what = "set the quota of " + EntityOptions.text(request.getEntity()) + ": " + String.join(", ", changes);
        terminal.say(dryRun.outcome(what, what));
        return ExitCode.DONE;
    }

    private void add(
            AlterQuotaRequest.Builder request, List<String> changes, Limit limit, String option, @Nullable Long rate) {
        if (rate == null) {
            return;
        }
        if (rate < 1) {
            throw whose.usage(
                    "--" + option + " must be 1 or more, got " + rate + "; `lograft quota delete` removes a limit");
        }
        request.putSet(limit.key(), rate.doubleValue());
        changes.add(option + " " + limit.text(rate.doubleValue()));
    }
}
