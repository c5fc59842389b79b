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
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A leader hears the other nodes and is not heard, or the other way round (row M13 of the matrix). */
public final class OneWayCut implements NetworkFault {
    private static final long CUT_MS = 10_000;

    private enum Direction {
        /** Nobody hears it. */
        MUTE,
        /** It hears nobody. */
        DEAF;

        void cut(Network network, Host leader, List<Host> others) throws IOException {
            switch (this) {
                case MUTE -> network.cut(Traffic.from(List.of(leader), others));
                case DEAF -> network.cut(Traffic.from(others, List.of(leader)));
            }
        }
    }

    @Override
    public String name() {
        return "one-way-cut";
    }

    @Override
    public Optional<String> row() {
        return Optional.of("M13");
    }

    @Override
    public String summary() {
        return "packets between a leader and all other nodes get lost in one direction, and in the next round in"
                + " the other, for 10 s (M13): writes resume; needs root";
    }

    @Override
    public int rounds() {
        return 10;
    }

    @Override
    public Round strike(Bench bench, Report report, int round) throws Exception {
        Direction direction = Direction.values()[round % Direction.values().length];
        ClusterState before = bench.describe();
        // The controller leads partitions too; every other pair of rounds hits it.
        NodeProcess leader = (round / 2 % 2 == 0 ? Victim.LEADER : Victim.CONTROLLER).choose(bench, before);
        String kind = direction.name().toLowerCase(Locale.ROOT);
        return NetworkFault.during(bench, kind, NodeDeath.detail(before, leader), network -> {
            direction.cut(network, leader.host(), NetworkFault.others(bench, leader));
            bench.await().pass(CUT_MS);
        });
    }
}
