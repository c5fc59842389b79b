package io.lograft.torture.scenario.operation;

import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.NodeFiles;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Operator;
import io.lograft.torture.scenario.harness.Report;

/** A broker dies with its disk: first it comes back empty under its id, then another broker takes its place. */
public final class ReplaceBroker implements Drill {
    private static final int LOST = Bench.NODES + 1;

    @Override
    public String name() {
        return "replace-broker";
    }

    @Override
    public String summary() {
        return "a broker dies with its disk, and is replaced under its id, then under another: all its replicas are rebuilt";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        Operator operator = new Operator(bench, report);
        NodeProcess lost = operator.addBroker();
        operator.run("cluster", "balance");
        long copies = operator.replicasOn(LOST);
        operator.require(copies > 0, "broker " + LOST + " has no copies to lose");

        long from = bench.nowNs();
        lost.kill();
        new NodeFiles(lost.dataDirectory(), Bench.TOPIC).removeAll();
        lost.start();
        long tookMs = bench.awaitBack(lost);
        operator.measured("back with an empty disk", copies + " copies made anew", from, tookMs);

        from = bench.nowNs();
        lost.kill();
        operator.measured("killed for good", "node " + LOST, from, 0);
        bench.cluster().giveUp(lost);
        operator.addBroker();
        operator.run("broker", "decommission", Integer.toString(LOST));
        operator.require(operator.replicasOn(LOST) == 0, "the dead broker still counts as having replicas");
        report.atMost("sends that failed", bench.workload().failed(), 0);
    }
}
