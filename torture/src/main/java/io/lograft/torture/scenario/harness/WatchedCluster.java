package io.lograft.torture.scenario.harness;

import io.lograft.testkit.Await;
import io.lograft.testkit.NotInTimeException;
import io.lograft.testkit.cluster.LocalCluster;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.cluster.ClusterView;
import io.lograft.torture.replica.ReplicaComparison;
import io.lograft.torture.replica.ReplicaFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What can be asked of a cluster from outside, whichever of its nodes runs. */
public record WatchedCluster(LocalCluster cluster, ClusterView view, Await await, ReplicaFormat format) {
    /** Of Lograft's nodes. */
    public WatchedCluster(LocalCluster cluster, ClusterView view, Await await) {
        this(cluster, view, await, ReplicaFormat.LOGRAFT);
    }

    /** The cluster as some running node describes it. */
    public ClusterState describe() throws IOException {
        IOException last = new IOException("no node runs");
        for (NodeProcess node : cluster.nodes()) {
            if (node.isAlive() && !node.isStopped()) {
                try {
                    return view.describe(node);
                } catch (IOException notThisOne) {
                    last = notThisOne;
                }
            }
        }
        throw last;
    }

    /**
     * Waits until all nodes are live and every partition has all its replicas in sync, as every node sees it: one that was cut
     * off may not know yet what it missed.
     *
     * @return how many ms that took
     */
    public long awaitFullIsr(String topic, long limitMs) throws NotInTimeException {
        return await.until("full ISR", limitMs, () -> {
            for (NodeProcess node : cluster.nodes()) {
                ClusterState state = view.describe(node);
                String missing = state.liveBrokers().size() < cluster.nodes().size()
                        ? "live brokers: " + state.liveBrokers()
                        : state.missingFromFullIsr(topic);
                if (missing != null) {
                    return "node " + node.id() + " says: " + missing;
                }
            }
            return null;
        });
    }

    /** As above, once no partition is on its way to other nodes any more. */
    public void awaitRest(String topic, long limitMs) throws NotInTimeException {
        await.until("no partition moves", limitMs, () -> describe().missingFromRest(topic));
        awaitFullIsr(topic, limitMs);
    }

    /** Waits until each node has the directories of exactly the replicas that it shall have. */
    public void awaitReplicasInPlace(String topic, long limitMs) throws NotInTimeException {
        await.until("replicas in place", limitMs, () -> {
            Map<Integer, Set<Integer>> wanted = wantedPlaces(topic);
            Map<Integer, Path> directories = new TreeMap<>();
            cluster.nodes().forEach(node -> directories.put(node.id(), node.dataDirectory()));
            Map<Integer, Set<Integer>> there = new ReplicaComparison(format).places(directories, topic, wanted.size());
            return there.equals(wanted) ? null : "replicas are on " + there + ", should be on " + wanted;
        });
    }

    /** By partition the nodes that shall have a replica. */
    private Map<Integer, Set<Integer>> wantedPlaces(String topic) throws IOException {
        Map<Integer, Set<Integer>> wanted = new TreeMap<>();
        describe().partitions(topic).forEach(each -> wanted.put(each.partition(), new TreeSet<>(each.replicas())));
        return wanted;
    }

    /** Notes nodes that ended by themselves, and what the others take of memory. */
    public void checkNodes(Report report) {
        for (NodeProcess node : cluster.processes()) {
            if (!node.isAlive()) {
                report.violated("node " + node.id() + " does not run at the end; its last words:\n" + node.lastWords());
            }
        }
        for (NodeProcess node : cluster.processes()) {
            report.figure("resident MiB of node " + node.id(), node.residentKib() >> 10);
        }
    }

    /** Every replica on its own, from the files of nodes that are gone. */
    public void compareReplicas(String topic, int partitions, Report report) throws IOException {
        Map<Integer, Set<Integer>> wanted = wantedPlaces(topic);
        if (wanted.size() != partitions) {
            report.violated(topic + " has " + wanted.size() + " partitions, should have " + partitions);
        }
        cluster.killAll();
        Map<Integer, Path> directories = new TreeMap<>();
        cluster.nodes().forEach(node -> directories.put(node.id(), node.dataDirectory()));
        new ReplicaComparison(format).differences(directories, topic, wanted).forEach(report::violated);
    }
}
