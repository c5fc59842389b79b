package io.lograft.torture.scenario.operation;

import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.NodeFiles;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.QuorumUnderTest;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A voter dies with its disk, and another node takes its place; then the vote of that one is needed. */
public final class ReplaceVoter implements Drill {
    private static final long CALM_MS = 3_000;

    @Override
    public String name() {
        return "replace-voter";
    }

    @Override
    public String summary() {
        return "kill -9 of a voter whose disk is then empty: replaced by a new node, whose vote counts afterwards";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {
        try (QuorumUnderTest quorum = new QuorumUnderTest(bench)) {
            byNewNode(bench, report, quorum, bench.cluster().node(3));
            itsVoteCounts(bench, report, quorum, bench.cluster().node(1));
            quorum.report(report);
        }
    }

    private static long lose(Bench bench, NodeProcess victim) throws Exception {
        long began = bench.nowNs();
        victim.kill();
        new NodeFiles(victim.dataDirectory(), Bench.TOPIC).removeAll();
        bench.await().pass(CALM_MS);
        return began;
    }

    private static void byNewNode(Bench bench, Report report, QuorumUnderTest quorum, NodeProcess victim)
            throws Exception {
        long began = lose(bench, victim);
        quorum.remove(victim.id());
        bench.cluster().giveUp(victim);
        NodeProcess fresh = bench.cluster().add();
        fresh.start();
        bench.await().until("node " + fresh.id() + " is ready", 60_000, fresh::obstacle);
        quorum.add(fresh.id());
        moveReplicas(bench, quorum.client().admin(), victim.id(), fresh.id());
        quorum.awaitVoters(List.of(1, 2, fresh.id()));
        note(bench, report, "replaced by a new node", victim, began);
    }

    private static void moveReplicas(Bench bench, Admin admin, int from, int to) throws Exception {
        Map<TopicPartition, Optional<List<Integer>>> changes = new HashMap<>();
        for (ClusterState.Partition partition : bench.describe().partitions(Bench.TOPIC)) {
            List<Integer> replicas = new ArrayList<>(partition.replicas());
            replicas.replaceAll(id -> id == from ? to : id);
            changes.put(new TopicPartition(Bench.TOPIC, partition.partition()), Optional.of(replicas));
        }
        admin.alterPartitionReassignments(changes).get();
    }

    /** Of three voters one is down: the other two, one of which came later, must be a majority. */
    private static void itsVoteCounts(Bench bench, Report report, QuorumUnderTest quorum, NodeProcess founder)
            throws Exception {
        long began = bench.nowNs();
        founder.kill();
        bench.await().pass(CALM_MS);
        quorum.awaitChangeOfMetadata();
        founder.start();
        bench.awaitBack(founder);
        quorum.awaitVoters(List.of(1, 2, 4));
        note(bench, report, "the last founder killed", founder, began);
    }

    private static void note(Bench bench, Report report, String what, NodeProcess victim, long began) throws Exception {
        long recovered = bench.awaitFullIsr();
        Round round = new Round(what, "node " + victim.id(), bench.gapMsSince(began), recovered);
        report.add(round);
        bench.progress(what + " (" + round.detail() + "): gap " + round.gapMs() + " ms");
    }
}
