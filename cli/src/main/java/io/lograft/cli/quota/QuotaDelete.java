package io.lograft.cli.quota;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.client.SecurityAdmin;
import io.lograft.proto.v1.AlterQuotaRequest;
import io.lograft.proto.v1.QuotaEntity;
import io.lograft.service.command.CommandFailure;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft quota delete}. */
@Command(
        name = "delete",
        description = "Remove a quota, or some of its limits. Exits with 5 if there is nothing to remove.",
        footerHeading = "%nExamples:%n",
        footer = {"  lograft quota delete --user alice", "  lograft quota delete --default-user --request-rate"})
public final class QuotaDelete implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private EntityOptions whose;

    @Option(names = "--produce-rate", description = "Remove the produce rate. Default: all limits.")
    private boolean produce;

    @Option(names = "--fetch-rate", description = "Remove the fetch rate.")
    private boolean fetch;

    @Option(names = "--request-rate", description = "Remove the request rate, and Kafka's request percentage.")
    private boolean requests;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws IOException, CommandFailure {
        QuotaEntity entity = whose.entity();
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            SecurityAdmin security = connection.admin().security();
            List<String> keys = security.listQuotas().join().stream()
                    .filter(quota -> quota.getEntity().equals(entity))
                    .flatMap(quota -> quota.getLimitsMap().keySet().stream())
                    .filter(this::isSelected)
                    .toList();
            if (keys.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.NOT_FOUND,
                        EntityOptions.text(entity) + " has no such quota; `lograft quota list` shows those that exist");
            }
            security.alterQuota(AlterQuotaRequest.newBuilder()
                            .setEntity(entity)
                            .addAllRemove(keys)
                            .setValidateOnly(dryRun.isSet())
                            .build())
                    .join();
            String what = keys.size() + (keys.size() == 1 ? " limit of " : " limits of ") + EntityOptions.text(entity);
            terminal.say(dryRun.outcome("removed " + what, "remove " + what));
        }
        return ExitCode.DONE;
    }

    private boolean isSelected(String key) {
        if (!produce && !fetch && !requests) {
            return true;
        }
        if (key.equals(Limit.PRODUCE.key())) {
            return produce;
        }
        return key.equals(Limit.FETCH.key()) ? fetch : requests;
    }
}
