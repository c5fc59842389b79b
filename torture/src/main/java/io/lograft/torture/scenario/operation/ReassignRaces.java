package io.lograft.torture.scenario.operation;

import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Operator;
import io.lograft.torture.scenario.harness.Report;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** All partitions move while a node that they leave, one that they go to, or the controller is killed (row M33). */
public final class ReassignRaces implements Drill {
    private static final int BROKERS = Bench.NODES + 1;
    private static final int ROUNDS = 9;
    private static final int CANCEL_EVERY = 4;
    private static final int MIN_ISR = 2;
    private static final long REST_LIMIT_MS = 120_000;
    private static final long THROTTLE_STEP_BYTES = 500_000;
    private static final String[] VICTIMS = {"a broker that they leave", "a broker that they go to", "the controller"};

    @Override
    public String name() {
        return "reassign-races";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M33");
    }

    @Override
    public String summary() {
        return "source, target and controller are killed while all partitions move (M33): completes or cancels, ISR >= 2";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        Operator operator = new Operator(bench, report);
        operator.addBroker();
        int rounds = bench.settings().roundsOr(ROUNDS);
        for (int round = 0; round < rounds; round++) {
            race(bench, operator, round);
        }
        report.atMost("sends that failed", bench.workload().failed(), 0);
    }

    private static void race(Bench bench, Operator operator, int round) throws Exception {
        List<List<Integer>> plan = plan(round, bench.settings().load().partitions());
        String file = operator.plan(plan);
        ClusterState before = bench.describe();
        List<Integer> there = before.partitions(Bench.TOPIC).get(0).replicas();
        int[] victims = {onlyIn(there, plan.get(0)), onlyIn(plan.get(0), there), before.controller()};
        long from = bench.nowNs();
        // The topic grows with each round, and one leader may have to send all of it.
        long throttle = (round + 2) * THROTTLE_STEP_BYTES;
        operator.command("topic", "reassign", "--plan", file, "--throttle", Long.toString(throttle));
        NodeProcess victim = bench.cluster().node(victims[round % victims.length]);
        operator.require(
                bench.describe().missingFromRest(Bench.TOPIC) != null,
                "round " + (round + 1) + " shows nothing: the moves were over before anybody was killed");
        victim.kill();
        boolean cancelled = round % CANCEL_EVERY == CANCEL_EVERY - 1;
        if (cancelled) {
            operator.command("topic", "reassign", Bench.TOPIC, "--cancel");
        }
        victim.start();
        int least = watchMoves(bench);
        operator.require(least >= MIN_ISR, "round " + (round + 1) + " saw only " + least + " replicas in sync");
        long tookMs = bench.awaitBack(victim);
        if (!cancelled) {
            operator.command("topic", "reassign", "--plan", file, "--verify");
        }
        operator.measured(
                "killed: " + VICTIMS[round % VICTIMS.length],
                "round " + (round + 1) + ", node " + victim.id() + (cancelled ? ", cancelled" : ""),
                from,
                tookMs);
    }

    /** Each round leaves another broker out; its partitions begin with different ones of the others. */
    private static List<List<Integer>> plan(int round, int partitions) {
        List<List<Integer>> plan = new ArrayList<>();
        for (int index = 0; index < partitions; index++) {
            List<Integer> replicas = new ArrayList<>();
            for (int next = 1; next <= Bench.NODES; next++) {
                replicas.add(1 + (round + next) % BROKERS);
            }
            Collections.rotate(replicas, index);
            plan.add(replicas);
        }
        return plan;
    }

    private static int onlyIn(List<Integer> these, List<Integer> those) {
        return these.stream().filter(each -> !those.contains(each)).findFirst().orElseThrow();
    }

    /** Until no partition moves; the smallest ISR that was seen meanwhile. */
    private static int watchMoves(Bench bench) throws NotInTimeException {
        AtomicInteger least = new AtomicInteger(Bench.NODES);
        bench.await().until("the moves have an end", REST_LIMIT_MS, () -> {
            ClusterState state = bench.describe();
            state.partitions(Bench.TOPIC)
                    .forEach(partition -> least.accumulateAndGet(partition.isr().size(), Math::min));
            return state.missingFromRest(Bench.TOPIC);
        });
        return least.get();
    }
}
