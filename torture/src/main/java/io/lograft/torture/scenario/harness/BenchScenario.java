package io.lograft.torture.scenario.harness;

import io.lograft.testkit.cluster.Hosts;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.torture.cluster.UnsupportedMachineException;
import io.lograft.torture.history.Checker;
import io.lograft.torture.network.Network;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;

/** A scenario on a cluster with the usual load and readers, judged by the usual checker. */
public interface BenchScenario extends Scenario {
    /** Does it on a cluster under load. Notes what it finds in the report; throws when it cannot go on. */
    void run(Bench bench, Report report) throws Exception;

    /** From what the nodes start at first. */
    default NodeCommand firstCommand(Settings settings) {
        return settings.command();
    }

    /** Whether its cluster is secure even without {@code --secure}. */
    default boolean alwaysSecure() {
        return false;
    }

    /** Whether its nodes have racks even without {@code --racks}. */
    default boolean alwaysRacks() {
        return false;
    }

    /** Does what must be done before the nodes start. */
    default void prepare(Bench bench) throws Exception {}

    /** How many nodes do nothing but vote in the metadata quorum; 0 if those that hold partitions do that too. */
    default int controllers() {
        return 0;
    }

    /** How many nodes the cluster has; each of them votes, and has a replica of every partition. */
    default int nodes() {
        return Bench.NODES;
    }

    /** Load before the first fault, unless somebody says otherwise. */
    default long warmUpMs() {
        return 10_000;
    }

    /** Further options of every node; relative paths begin at the node's own directory. */
    default Map<String, String> options() {
        return Map.of();
    }

    /** Settings of the topic beside the usual ones, or in their place. */
    default Map<String, String> topicConfigs() {
        return Map.of();
    }

    /** Makes what the nodes stand on, before there are any; closed once they have ended. */
    default Closeable ground(Stage stage) throws IOException {
        return () -> {};
    }

    /** Where the nodes run; closed once they have ended. Each has a host of its own, unless this machine cannot do that. */
    default Hosts hosts(Stage stage) throws IOException {
        try {
            return Network.make();
        } catch (IOException refused) {
            stage.progress().accept(refused.getMessage() + "; they share its loopback address");
            return Hosts.LOOPBACK;
        }
    }

    @Override
    default void perform(Stage stage, Report report) throws IOException {
        Closeable ground = ground(stage);
        try (Hosts hosts = hosts(stage)) {
            performOnGround(stage, hosts, report);
        } finally {
            ground.close();
        }
    }

    private void performOnGround(Stage stage, Hosts hosts, Report report) throws IOException {
        try (Bench bench = new Bench(stage, hosts, this)) {
            try {
                prepare(bench);
                bench.begin(report);
            } catch (Exception e) {
                report.violated("the cluster did not get going: " + Report.described(e));
                return;
            }
            try {
                if (stage.settings().racks() || alwaysRacks()) {
                    RackReaders.around(this, bench, report);
                } else {
                    run(bench, report);
                }
            } catch (UnsupportedMachineException e) {
                throw e;
            } catch (Exception e) {
                report.violated(Report.described(e));
            }
            try {
                report.verdict(Checker.check(bench.finish(report)));
            } catch (Exception e) {
                report.violated("no verdict: " + Report.described(e));
            }
        }
    }
}
