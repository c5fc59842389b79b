package io.lograft.cli.cluster;

import io.lograft.base.TopicPartition;
import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.ConnectionOptions;
import io.lograft.cli.common.DryRunOption;
import io.lograft.cli.common.OutputOption;
import io.lograft.cli.common.WaitOptions;
import io.lograft.cli.reassign.BalanceReport;
import io.lograft.cli.reassign.ReassignmentReport;
import io.lograft.cli.reassign.ReassignmentWait;
import io.lograft.client.Admin;
import io.lograft.client.BalancePlan;
import io.lograft.client.BalancePlan.PlannedPartition;
import io.lograft.client.PartitionReassignment;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft cluster balance}. */
@Command(
        name = "balance",
        description = {
            "Balance replicas and leaders across brokers, per topic and overall.",
            "Prints each change with its reason, then applies the plan unless --dry-run is given.",
            "Also balances disk usage between brokers with similar replica counts. Never moves a replica "
                    + "to a disk without enough space, or to a drained or cordoned broker."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft cluster balance --dry-run", "  lograft cluster balance --timeout 3600"})
public final class ClusterBalance implements Callable<Integer> {
    @Mixin
    private ConnectionOptions target;

    @Mixin
    private OutputOption output;

    @Mixin
    private DryRunOption dryRun;

    @Mixin
    private WaitOptions wait;

    @Override
    public Integer call() throws Exception {
        long limitMs = wait.limitMs();
        Terminal terminal = Terminal.standard();
        try (Connection connection = Connection.open(target.resolved(), terminal)) {
            Admin admin = connection.admin();
            BalancePlan plan = admin.planBalance(List.of()).join();
            BalanceReport.print(System.out, plan, output.json());
            if (plan.partitions().isEmpty()) {
                terminal.say(plan.blocked().isEmpty() ? "the cluster is balanced" : "nothing can move now");
                return ExitCode.DONE;
            }
            if (dryRun.isSet()) {
                terminal.say(dryRun.outcome(
                        "",
                        "change "
                                + ReassignmentReport.partitions(
                                        plan.partitions().size())));
                return ExitCode.DONE;
            }
            List<PartitionReassignment> moves = move(admin, plan);
            if (wait.waits()) {
                new ReassignmentWait(admin, new SystemClock(), terminal).await(moves, limitMs);
                terminal.say("leaders changed: " + ReassignmentReport.partitions(lead(admin, plan)));
            } else {
                terminal.say(ReassignmentReport.begun(moves) + "; leaderships follow within minutes");
            }
        }
        return ExitCode.DONE;
    }

    private static List<PartitionReassignment> move(Admin admin, BalancePlan plan) {
        Map<TopicPartition, Optional<List<Integer>>> changes = new LinkedHashMap<>();
        plan.partitions().stream()
                .filter(PlannedPartition::isReassigned)
                .forEach(each -> changes.put(each.partition(), Optional.of(each.target())));
        return changes.isEmpty()
                ? List.of()
                : admin.alterPartitionReassignments(changes).join();
    }

    /** Returns how many partitions have another leader. */
    private static int lead(Admin admin, BalancePlan plan) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        plan.partitions()
                .forEach(each -> byTopic.computeIfAbsent(each.partition().topic(), topic -> new ArrayList<>())
                        .add(each.partition().partition()));
        int changed = 0;
        for (Map.Entry<String, List<Integer>> topic : byTopic.entrySet()) {
            changed += admin.electLeaders(topic.getKey(), topic.getValue()).join();
        }
        return changed;
    }
}
