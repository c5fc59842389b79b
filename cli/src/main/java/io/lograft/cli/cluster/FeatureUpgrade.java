package io.lograft.cli.cluster;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.client.Admin;
import io.lograft.client.FeatureDescription;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code lograft feature upgrade}. */
@Command(
        name = "upgrade",
        description = {
            "Raise the feature level to the latest once all nodes run the new release.",
            "This cannot be undone: older releases can no longer read the cluster's metadata. Before this"
                    + " step, any node can be rolled back."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft feature upgrade --dry-run", "  lograft feature upgrade"})
public final class FeatureUpgrade implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private DryRunOption dryRun;

    @Option(
            names = "--gone",
            paramLabel = "ID,...",
            split = ",",
            hideParamSyntax = true,
            description = "Do not wait for these lost nodes. They must not return with the old release.")
    private List<Integer> gone = List.of();

    @Override
    public Integer call() throws IOException {
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Admin admin = connection.admin();
            FeatureDescription before = admin.describeFeatures().join();
            int level = (dryRun.isSet() ? admin.validateFeatureUpgrade(gone) : admin.upgradeFeatures(gone)).join();
            terminal.say(
                    level == before.level()
                            ? "the feature level is " + level + ", the newest that the nodes support; nothing to do"
                            : dryRun.outcome(
                                    "raised the feature level from " + before.level() + " to " + level,
                                    "raise the feature level from " + before.level() + " to " + level));
        }
        return ExitCode.DONE;
    }
}
