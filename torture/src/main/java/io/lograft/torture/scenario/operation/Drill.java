package io.lograft.torture.scenario.operation;

import io.lograft.testkit.cluster.Hosts;
import io.lograft.torture.scenario.harness.BenchScenario;
import io.lograft.torture.scenario.harness.Stage;

/** What operators do on purpose. Its nodes are local processes, as in a first trial: hosts of their own would show nothing more. */
interface Drill extends BenchScenario {
    @Override
    default Hosts hosts(Stage stage) {
        return Hosts.LOOPBACK;
    }
}
