package io.lograft.torture.scenario.operation;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Operator;
import io.lograft.torture.scenario.harness.Report;

/** Brokers are emptied: one that stays a voter and comes back, and one that is stopped for good. */
public final class DecommissionBroker implements Drill {
    private static final int NEW = Bench.NODES + 1;

    @Override
    public String name() {
        return "decommission-broker";
    }

    @Override
    public String summary() {
        return "brokers are drained, emptied and stopped permanently: no send fails";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        Operator operator = new Operator(bench, report);
        NodeProcess added = operator.addBroker();
        operator.run("broker", "drain", "3");
        operator.require(bench.describe().ledBy(3, Bench.TOPIC) == 0, "broker 3 leads though it is drained");
        operator.run("broker", "decommission", "3");
        operator.require(operator.replicasOn(3) == 0, "broker 3 has replicas though it was emptied");
        operator.run("broker", "resume", "3");
        operator.run("cluster", "balance");
        operator.run("broker", "decommission", Integer.toString(NEW));
        operator.require(operator.replicasOn(NEW) == 0, "broker " + NEW + " has replicas though it was emptied");
        long from = bench.nowNs();
        added.terminate();
        bench.cluster().giveUp(added);
        operator.measured("stopped for good", "node " + NEW, from, (bench.nowNs() - from) / 1_000_000);
        operator.requireUnnoticed();
    }
}
