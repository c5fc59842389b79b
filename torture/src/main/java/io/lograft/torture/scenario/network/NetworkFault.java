package io.lograft.torture.scenario.network;

import io.lograft.testkit.cluster.Host;
import io.lograft.testkit.cluster.Hosts;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.network.Network;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.RepeatedFault;
import io.lograft.torture.scenario.harness.Round;
import io.lograft.torture.scenario.harness.Stage;
import java.io.IOException;
import java.util.List;

/** A fault of the network, in which every node has a host of its own. It lasts for a while; then all is healed at once. */
public interface NetworkFault extends RepeatedFault {
    /** Without such hosts there is nothing to break. */
    @Override
    default Hosts hosts(Stage stage) throws IOException {
        return Network.make();
    }

    /** What is broken, and what is looked at while it is. */
    interface Outage {
        void suffer(Network network) throws Exception;
    }

    /**
     * From the first broken link to full ISR after healing.
     *
     * @param kind what the round is called
     * @param detail whom it hit
     */
    static Round during(Bench bench, String kind, String detail, Outage outage) throws Exception {
        long begun = bench.nowNs();
        try {
            outage.suffer(bench.network());
        } finally {
            bench.network().heal();
        }
        long recovered = bench.awaitFullIsr();
        return new Round(kind, detail, bench.gapMsSince(begun), recovered);
    }

    /** The hosts of all nodes but this one, controllers included. */
    static List<Host> others(Bench bench, NodeProcess node) {
        return bench.cluster().processes().stream()
                .filter(other -> other != node)
                .map(NodeProcess::host)
                .toList();
    }
}
