package io.lograft.cli.topic;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.completion.TopicNames;
import io.lograft.cli.reassign.ReassignmentReport;
import io.lograft.client.Admin;
import io.lograft.client.PartitionDescription;
import io.lograft.client.TopicDescription;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code lograft topic elect-leaders}. */
@Command(
        name = "elect-leaders",
        description = {
            "Elect the preferred leader (first replica) of each partition, if it is in sync.",
            "Use this to rebalance leaders after nodes have restarted.",
            "With --accept-loss, elect leaders for the partitions that have lost data instead."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft topic elect-leaders",
            "  lograft topic elect-leaders flights",
            "  lograft topic elect-leaders --accept-loss --dry-run"
        })
public final class TopicElectLeaders implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            completionCandidates = TopicNames.class,
            description = "Only this topic.")
    private String name;

    @Option(
            names = "--accept-loss",
            description =
                    "Give each partition whose data is missing, damaged or older the replica with the longest log as"
                            + " its leader. The acknowledged records that this replica lacks are permanently lost.")
    private boolean acceptLoss;

    @Option(
            names = "--force",
            description = "With --accept-loss: do not wait for unavailable replicas that may have more records.")
    private boolean force;

    @Spec
    private CommandSpec spec;

    @Mixin
    private DryRunOption dryRun;

    @Override
    public Integer call() throws Exception {
        if (force && !acceptLoss) {
            throw new ParameterException(spec.commandLine(), "--force needs --accept-loss");
        }
        String topic = name == null ? "" : name;
        try (Connection connection = Connection.open(target.resolved(), Terminal.standard())) {
            Admin admin = connection.admin();
            if (acceptLoss) {
                return connection.about(topic, () -> acceptLoss(admin, topic));
            }
            int changed = connection.about(
                    topic,
                    () -> dryRun.isSet()
                            ? movable(describe(admin, topic))
                            : admin.electLeaders(topic, List.of()).join());
            String partitions = ReassignmentReport.partitions(changed);
            Terminal.standard()
                    .say(dryRun.outcome("leaders changed: " + partitions, "give " + partitions + " another leader"));
        }
        return ExitCode.DONE;
    }

    private int acceptLoss(Admin admin, String topic) {
        List<String> lost = lost(admin, topic);
        if (dryRun.isSet()) {
            lost.forEach(Terminal.standard()::say);
            Terminal.standard()
                    .say(dryRun.outcome("", "accept the loss in " + ReassignmentReport.partitions(lost.size())));
            return ExitCode.DONE;
        }
        int changed = admin.acceptLoss(topic, List.of(), force).join();
        Terminal.standard().say("loss accepted: " + ReassignmentReport.partitions(changed));
        List<String> left = changed < lost.size() ? lost(admin, topic) : List.of();
        if (!left.isEmpty()) {
            throw new LograftException(
                    ErrorCode.NO_LEADER,
                    ReassignmentReport.partitions(left.size()) + ", such as " + left.get(0)
                            + ", still without a leader: a replica that may have more records is unavailable; start its"
                            + " node" + (force ? "" : ", or add --force"));
        }
        return ExitCode.DONE;
    }

    private static List<String> lost(Admin admin, String topic) {
        return describe(admin, topic).stream()
                .flatMap(described -> described.partitions().stream()
                        .filter(PartitionDescription::dataLost)
                        .map(partition -> described.name() + "-" + partition.partition()))
                .toList();
    }

    private static List<TopicDescription> describe(Admin admin, String topic) {
        return topic.isEmpty()
                ? admin.describeTopics().join()
                : List.of(admin.describeTopic(topic).join());
    }

    private static int movable(List<TopicDescription> topics) {
        return (int) topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(PartitionDescription::isLedByAnother)
                .count();
    }
}
