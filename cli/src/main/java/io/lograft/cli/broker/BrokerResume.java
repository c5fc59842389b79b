package io.lograft.cli.broker;

import io.lograft.base.TopicPartition;
import io.lograft.cli.common.Connection;
import io.lograft.cli.reassign.ReassignmentReport;
import io.lograft.client.Admin;
import io.lograft.client.Maintenance;
import io.lograft.client.PartitionReassignment;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft broker resume}. */
@Command(
        name = "resume",
        description = {
            "Return a drained or decommissioning broker to service.",
            "Reassignments off the broker are cancelled. Run `lograft cluster balance` to move replicas back."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  lograft broker resume 3"})
public final class BrokerResume implements Callable<Integer> {
    @Mixin
    private BrokerTarget broker;

    @Override
    public Integer call() throws Exception {
        Terminal terminal = Terminal.standard();
        try (Connection connection = broker.connect(terminal)) {
            Admin admin = connection.admin();
            Brokers brokers = new Brokers(admin);
            BrokerHoldings before = brokers.one(broker.id());
            broker.askNothing(admin);
            int staying = before.broker().maintenance() == Maintenance.DECOMMISSIONED ? stay(admin) : 0;
            if (staying > 0) {
                terminal.say(broker.dryRun()
                        .outcome(
                                "kept the replicas of " + ReassignmentReport.partitions(staying) + " that were leaving",
                                "keep the replicas of " + ReassignmentReport.partitions(staying)
                                        + " that are leaving"));
            }
            terminal.say(broker.dryRun()
                    .outcome(
                            "broker " + broker.id()
                                    + " is resumed; its leaderships return within minutes, or at once"
                                    + " with `lograft topic elect-leaders`",
                            "resume broker " + broker.id()));
            broker.print(brokers.one(broker.id()));
        }
        return ExitCode.DONE;
    }

    /** Calls back the replicas that are on their way; returns how many. */
    private int stay(Admin admin) {
        List<PartitionReassignment> underWay =
                admin.listPartitionReassignments().join();
        Map<TopicPartition, Optional<List<Integer>>> cancelled = new LinkedHashMap<>();
        underWay.stream()
                .filter(each -> each.removingReplicas().contains(broker.id()))
                .forEach(each -> cancelled.put(each.partition(), Optional.empty()));
        if (!cancelled.isEmpty()) {
            (broker.dryRun().isSet()
                            ? admin.validatePartitionReassignments(cancelled)
                            : admin.alterPartitionReassignments(cancelled))
                    .join();
        }
        return cancelled.size();
    }
}
