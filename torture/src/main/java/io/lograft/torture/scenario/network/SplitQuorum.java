package io.lograft.torture.scenario.network;

import io.lograft.testkit.cluster.Host;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.ClusterState;
import io.lograft.torture.network.Network;
import io.lograft.torture.network.Traffic;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.NodeDeath;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Victim;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;

/** The voters of the metadata quorum do not all see each other (row M15 of the matrix). */
public final class SplitQuorum implements NetworkFault {
    private static final long CUT_MS = 10_000;
    private static final long STEP_MS = 2_000;

    /** More is an election storm, however slow the machine is. */
    private static final int TERMS_MAX = 20;

    private static final long SEED = 20_261_217;

    private enum Kind {
        /** The active controller alone, the other two together. */
        SPLIT,
        /** The active controller and another node see the third, and not each other: each of the two has a majority with it. */
        CHAIN,
        /** Links are cut one by one until nobody sees anybody, and healed one by one in another order. */
        SWIZZLE
    }

    @Override
    public String name() {
        return "split-quorum";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M15");
    }

    @Override
    public String summary() {
        return "the controller is partitioned from both other nodes, then from one, then each link fails and"
                + " recovers in turn (M15): writes resume; needs root";
    }

    @Override
    public int rounds() {
        return 5 * Kind.values().length;
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        Kind kind = Kind.values()[round % Kind.values().length];
        ClusterState before = bench.describe();
        NodeProcess controller = Victim.CONTROLLER.choose(bench, before);
        List<Host> others = NetworkFault.others(bench, controller);
        String label = kind.name().toLowerCase(Locale.ROOT);
        Round result = NetworkFault.during(bench, label, NodeDeath.detail(before, controller), network -> {
            switch (kind) {
                case SPLIT -> {
                    network.cut(Traffic.between(controller.host(), others));
                    bench.await().pass(CUT_MS);
                }
                case CHAIN -> {
                    network.cut(Traffic.between(controller.host(), others.get(round % others.size())));
                    bench.await().pass(CUT_MS);
                }
                case SWIZZLE -> swizzle(bench, network, new Random(SEED + round));
            }
        });
        long terms = bench.describe().controllerEpoch() - before.controllerEpoch();
        report.worst("new terms in a round (" + label + ")", terms);
        report.atMost("the number of new terms in a round (" + label + ")", terms, TERMS_MAX);
        if (kind != Kind.SWIZZLE) {
            report.time("gap while a majority sees each other (" + label + "), ms", result.gapMs());
        }
        return result;
    }

    private static void swizzle(Bench bench, Network network, Random random) throws Exception {
        List<Traffic> links = links(bench);
        Collections.shuffle(links, random);
        for (Traffic link : links) {
            network.cut(link);
            bench.await().pass(STEP_MS);
        }
        Collections.shuffle(links, random);
        for (Traffic link : links) {
            network.heal(link);
            bench.await().pass(STEP_MS);
        }
    }

    /** Each pair of nodes. */
    private static List<Traffic> links(Bench bench) {
        List<Host> hosts =
                bench.cluster().processes().stream().map(NodeProcess::host).toList();
        List<Traffic> links = new ArrayList<>();
        for (int i = 0; i < hosts.size(); i++) {
            for (int j = i + 1; j < hosts.size(); j++) {
                links.add(Traffic.between(hosts.get(i), hosts.get(j)));
            }
        }
        return links;
    }
}
