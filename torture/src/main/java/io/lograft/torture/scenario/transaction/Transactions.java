package io.lograft.torture.scenario.transaction;

import io.lograft.testkit.cluster.Hosts;
import io.lograft.torture.load.ClusterClient;
import io.lograft.torture.network.Network;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.LoopGround;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.harness.Stage;
import io.lograft.torture.scenario.transaction.TransactionFaults.Fault;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/** Applications copy the checked load exactly once while nodes, clients and the network fail. */
public final class Transactions implements BenchScenario {
    private static final long DISK_BYTES = 768L << 20;
    private static final long CALM_MS = 3_000;

    private static final List<Fault> ROUND = List.of(
            Fault.END_DELAYED,
            Fault.COORDINATOR_KILLED,
            Fault.CLIENT_KILLED,
            Fault.LEADER_KILLED,
            Fault.CLIENT_FENCED,
            Fault.COORDINATOR_ISOLATED,
            Fault.COORDINATOR_KILLED,
            Fault.CLIENT_REPLACED,
            Fault.POWER_CUT,
            Fault.CLIENT_ISOLATED,
            Fault.END_DELAYED,
            Fault.COORDINATOR_KILLED);

    @Override
    public String name() {
        return "transactions";
    }

    @Override
    public String summary() {
        return "consume-transform-produce under kills, network partitions, delayed commits and a power cut of all"
                + " nodes: exactly-once output, and commits resume after the coordinator's kill -9; needs root";
    }

    @Override
    public Closeable ground(Stage stage) throws IOException {
        return LoopGround.make(stage, DISK_BYTES);
    }

    @Override
    public Hosts hosts(Stage stage) throws IOException {
        return Network.make();
    }

    @Override
    public String obstacleToSecure() {
        return "its relay reads plaintext requests";
    }

    @Override
    public void run(Bench bench, Report report) throws Exception {

        try (ClusterClient client = bench.newClient();
                CopyOutput output = new CopyOutput(bench, report, client);
                TransactionFaults faults = new TransactionFaults(bench, report)) {
            faults.start();
            for (int round = 0; round < bench.settings().roundsOr(1); round++) {
                for (Fault fault : ROUND) {
                    bench.await().pass(CALM_MS);
                    faults.inject(fault);
                }
            }
            output.finish(faults::finish);
        }
    }
}
