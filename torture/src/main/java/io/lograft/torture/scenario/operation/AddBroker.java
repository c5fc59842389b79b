package io.lograft.torture.scenario.operation;

import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Operator;
import io.lograft.torture.scenario.harness.Report;
import java.util.ArrayList;
import java.util.List;

/** A fourth broker comes, and a third of the partitions gets a copy there in place of an old one. */
public final class AddBroker implements Drill {
    private static final int NEW = Bench.NODES + 1;
    private static final int EVERY = 3;

    @Override
    public String name() {
        return "add-broker";
    }

    @Override
    public String summary() {
        return "a fourth broker gets a replica of a third of the partitions: no send fails";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        Operator operator = new Operator(bench, report);
        operator.addBroker();
        List<List<Integer>> plan = new ArrayList<>();
        int moved = 0;
        for (ClusterState.Partition partition : bench.describe().partitions(Bench.TOPIC)) {
            List<Integer> target = new ArrayList<>();
            if (partition.partition() % EVERY == 0) {
                target.addAll(partition.replicas());
                target.set(target.size() - 1, NEW);
                moved++;
            }
            plan.add(target);
        }
        String file = operator.plan(plan);
        operator.run("topic", "reassign", "--plan", file, "--throttle", "50000000", "--wait");
        operator.command("topic", "reassign", "--plan", file, "--verify");
        operator.require(operator.replicasOn(NEW) == moved, "broker " + NEW + " has not the " + moved + " copies");
        operator.requireUnnoticed();
    }
}
