package io.lograft.cli.cluster;

import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.ExitCode;
import io.lograft.cli.output.Terminal;
import io.lograft.client.Admin;
import io.lograft.client.FeatureDescription;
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
            "Raises the cluster's feature level to the newest, once all nodes run the new release.",
            "There is no way back: from then on, older releases cannot read the cluster's metadata. Until then every node can"
                    + " be replaced by the old release again."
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
            description = "Nodes that are lost and will not come back with the old release: do not wait for them.")
    private List<Integer> gone = List.of();

    @Override
    public Integer call() throws IOException {
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.addresses(), terminal)) {
            Admin admin = connection.admin();
            FeatureDescription before = admin.describeFeatures().join();
            int level = (dryRun.isSet() ? admin.validateFeatureUpgrade(gone) : admin.upgradeFeatures(gone)).join();
            terminal.say(
                    level == before.level()
                            ? "the feature level is " + level + ", the newest that the nodes know; nothing to do"
                            : dryRun.told(
                                    "raised the feature level from " + before.level() + " to " + level,
                                    "raise the feature level from " + before.level() + " to " + level));
        }
        return ExitCode.DONE;
    }
}
