package io.lograft.cli.broker;

import io.lograft.base.real.SystemClock;
import io.lograft.cli.common.Connection;
import io.lograft.cli.common.WaitOptions;
import io.lograft.cli.reassign.BalanceReport;
import io.lograft.cli.reassign.CopyObstacles;
import io.lograft.client.Admin;
import io.lograft.client.BalancePlan;
import io.lograft.client.PartitionReassignment;
import io.lograft.service.command.ExitCode;
import io.lograft.service.command.Terminal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code lograft broker decommission}. */
@Command(
        name = "decommission",
        description = {
            "Move all replicas off a live or dead broker, a few at a time, so that it can be removed.",
            "Fails if the other brokers cannot hold them. Cancel at any time with `lograft broker resume`."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  lograft broker decommission 3 --dry-run",
            "  lograft broker decommission 3",
            "  lograft broker decommission 3 --no-wait"
        })
public final class BrokerDecommission implements Callable<Integer> {
    @Mixin
    private BrokerTarget broker;

    @Mixin
    private WaitOptions wait;

    @Override
    public Integer call() throws Exception {
        long limitMs = wait.limitMs();
        Terminal terminal = Terminal.standard();
        try (Connection connection = broker.connect(terminal)) {
            Admin admin = connection.admin();
            Brokers brokers = new Brokers(admin);
            BrokerHoldings before = brokers.one(broker.id());
            broker.ask(admin, "decommissioned");
            if (broker.dryRun().isSet()) {
                BalancePlan plan = admin.planBalance(List.of(broker.id())).join();
                terminal.say(broker.dryRun()
                        .outcome("", "move " + before.replicas() + " replicas off broker " + broker.id()));
                BalanceReport.print(System.out, plan, broker.output().json());
                return ExitCode.DONE;
            }
            if (!wait.waits()) {
                terminal.say("broker " + broker.id()
                        + " is being emptied; `lograft broker list --watch` shows the progress");
                broker.print(brokers.one(broker.id()));
                return ExitCode.DONE;
            }
            BrokerHoldings empty = new BrokerWait(brokers, new SystemClock(), terminal)
                    .await(broker.id(), new Replicas(admin), limitMs);
            terminal.say("broker " + broker.id() + " has no replicas any more; " + next(admin));
            broker.print(empty);
        }
        return ExitCode.DONE;
    }

    private String next(Admin admin) {
        boolean voter = admin.describeCluster().join().voters().contains(broker.id());
        return voter
                ? "its node is still a voter of the metadata quorum: `lograft quorum remove " + broker.id()
                        + "` before you stop it permanently"
                : "its node can be stopped permanently, and then `lograft broker unregister " + broker.id()
                        + "` removes it";
    }

    /** The replicas that the broker still has. */
    private record Replicas(Admin admin) implements BrokerWait.Subject {
        @Override
        public int left(BrokerHoldings holdings) {
            return holdings.replicas();
        }

        @Override
        public int hopeless(BrokerHoldings holdings) {
            return 0;
        }

        @Override
        public List<String> reasons(BrokerHoldings holdings) {
            int broker = holdings.broker().id();
            List<PartitionReassignment> leaving = admin.listPartitionReassignments().join().stream()
                    .filter(move -> move.removingReplicas().contains(broker))
                    .toList();
            List<String> reasons = new ArrayList<>(CopyObstacles.of(admin, leaving));
            reasons.addAll(admin.planBalance(List.of(broker)).join().blocked());
            return reasons.isEmpty() ? holdings.lacking() : reasons;
        }

        @Override
        public String noun() {
            return "replicas";
        }
    }
}
