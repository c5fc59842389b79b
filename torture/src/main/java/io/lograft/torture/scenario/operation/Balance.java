package io.lograft.torture.scenario.operation;

import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Operator;
import io.lograft.torture.scenario.harness.Report;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;

/** One broker leads everything; then the load is spread, exactly as the plan says that was printed before. */
public final class Balance implements Drill {
    @Override
    public String name() {
        return "balance";
    }

    @Override
    public String summary() {
        return "from one broker that leads everything to a balanced cluster, as planned: no send fails";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        Operator operator = new Operator(bench, report);
        int partitions = bench.settings().load().partitions();
        String toOne = operator.plan(Collections.nCopies(partitions, List.of(1, 2, 3)));
        operator.command("topic", "reassign", "--plan", toOne);
        operator.command("topic", "elect-leaders");
        operator.require(bench.describe().ledBy(1, Bench.TOPIC) == partitions, "broker 1 does not lead everything");
        String plan = operator.command("cluster", "balance", "--dry-run");
        String done = operator.run("cluster", "balance");
        operator.require(
                targets(plan).equals(targets(done)), "what was done is not what was planned:\n" + plan + "\n" + done);
        ClusterState after = bench.describe();
        TreeMap<Integer, List<Integer>> targets = targets(plan);
        operator.require(!targets.isEmpty(), "nothing was planned");
        targets.forEach((index, target) -> {
            ClusterState.Partition partition = after.partitions(Bench.TOPIC).get(index);
            operator.require(
                    partition.replicas().equals(target) && partition.leader() == target.get(0),
                    "planned was " + target + ", there is " + partition);
        });
        for (int broker = 1; broker <= Bench.NODES; broker++) {
            operator.require(
                    after.ledBy(broker, Bench.TOPIC) == partitions / Bench.NODES,
                    "broker " + broker + " leads " + after.ledBy(broker, Bench.TOPIC));
        }
        operator.requireUnnoticed();
    }

    /** The column TARGET of the printed table, by partition of the topic. */
    private static TreeMap<Integer, List<Integer>> targets(String plan) {
        TreeMap<Integer, List<Integer>> targets = new TreeMap<>();
        plan.lines().filter(line -> line.startsWith(Bench.TOPIC + ":")).forEach(line -> {
            String[] cells = line.split(" {2,}");
            int index = Integer.parseInt(cells[0].substring(Bench.TOPIC.length() + 1));
            targets.put(
                    index,
                    List.of(cells[2].split(",")).stream().map(Integer::valueOf).toList());
        });
        return targets;
    }
}
