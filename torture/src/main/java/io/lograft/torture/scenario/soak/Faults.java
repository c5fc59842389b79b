package io.lograft.torture.scenario.soak;

import io.lograft.base.real.Fault;
import io.lograft.testkit.cluster.NodeCommand;
import io.lograft.testkit.cluster.NodeProcess;
import io.lograft.torture.cluster.LoopDisk;
import io.lograft.torture.cluster.NodeFiles;
import io.lograft.torture.network.Traffic;
import io.lograft.torture.scenario.harness.Bench;
import io.lograft.torture.scenario.harness.Report;
import io.lograft.torture.scenario.network.NetworkFault;
import io.lograft.torture.scenario.pipeline.Pipeline;
import io.lograft.torture.scenario.power.PowerCut;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The faults of the soak. They hit the nodes in turn, and are over when {@link #inject} returns, but for nodes that are down. Used by one thread. */
final class Faults {
    /** This node only pauses and is isolated, so that a leak can show on it. */
    static final int WITNESS = 1;

    private static final long FAULT_MS = 6_000;

    /** The exit code after SIGKILL. */
    private static final int KILLED = 137;

    /** Each kind, and whether the witness, the services and the standby survive it. */
    enum Kind {
        KILL(true),
        PAUSE(true),
        POWER_CUT_OF_ALL_NODES(false),
        ISOLATION(true),
        KILL_OF_THE_SERVICES(false),
        FULL_DISK(true),
        KILL_OF_THE_STANDBY(false),
        KILL_OF_AN_APPLICATION(true),
        POWER_CUT(true),
        ONE_WAY_CUT(true);

        final boolean sparing;

        Kind(boolean sparing) {
            this.sparing = sparing;
        }
    }

    private final Bench bench;
    private final Features features;
    private final NodeCommand command;
    private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);

    Faults(Features features, NodeCommand command) {
        this.bench = features.bench();
        this.features = features;
        this.command = command;
    }

    /** Returns what was hit. */
    String inject(Kind kind) throws Exception {
        counts.merge(kind, 1, Integer::sum);
        List<NodeProcess> nodes = bench.cluster().nodes();
        NodeProcess any = nodes.get(turn(kind) % nodes.size());
        NodeProcess mortal = mortal(kind);
        return switch (kind) {
            case KILL -> {
                mortal.kill();
                yield lasting(mortal);
            }
            case PAUSE -> {
                any.stop();
                String hit = lasting(any);
                any.resume();
                yield hit;
            }
            case ISOLATION -> cut(any, Traffic.between(any.host(), NetworkFault.others(bench, any)));
            case ONE_WAY_CUT -> cut(any, Traffic.from(List.of(any.host()), NetworkFault.others(bench, any)));
            case FULL_DISK -> {
                NodeFiles files = new NodeFiles(mortal.dataDirectory(), Bench.TOPIC);
                files.fillDisk();
                String hit = lasting(mortal);
                files.freeDisk();
                // A node halts if its Raft log cannot grow, and may still be exiting.
                bench.await().pass(FAULT_MS / 2);
                yield hit;
            }
            case POWER_CUT -> cutPower(List.of(mortal));
            case POWER_CUT_OF_ALL_NODES -> cutPower(nodes);
            case KILL_OF_AN_APPLICATION -> {
                features.copiers().replaceOne();
                yield "a transactional application";
            }
            case KILL_OF_THE_SERVICES -> {
                Pipeline pipeline = features.pipeline();
                pipeline.restart(command, false, List.of(pipeline.worker(), pipeline.sql()));
                yield "the Connect worker and the SQL server";
            }
            case KILL_OF_THE_STANDBY -> {
                features.standby().cluster().killAll();
                features.standby().cluster().start();
                yield "the standby";
            }
        };
    }

    /** Reports the nodes that ended by themselves.  */
    void checkExits(Kind kind, Report report) {

        for (NodeProcess node : bench.cluster().nodes()) {
            if (!node.isAlive() && !isExpectedExit(kind, node)) {
                report.violated("node " + node.id() + " exited with code " + node.exitCode() + " during " + kind
                        + "; its log ends with:\n" + node.lastWords());
            }
        }
    }

    private boolean isExpectedExit(Kind kind, NodeProcess node) {
        boolean hit = node.equals(mortal(kind)) || kind == Kind.POWER_CUT_OF_ALL_NODES;
        return hit
                && switch (kind) {
                    case KILL -> node.exitCode() == KILLED;
                    case POWER_CUT, POWER_CUT_OF_ALL_NODES ->
                        node.exitCode() == KILLED || node.exitCode() == Fault.EXIT_CODE;
                    // A node halts if its Raft log cannot grow.
                    case FULL_DISK -> node.exitCode() == Fault.EXIT_CODE;
                    default -> false;
                };
    }

    private int turn(Kind kind) {
        return counts.getOrDefault(kind, 0) + List.of(Kind.values()).indexOf(kind);
    }

    private NodeProcess mortal(Kind kind) {
        return bench.cluster()
                .node(WITNESS + 1 + turn(kind) % (bench.cluster().nodes().size() - 1));
    }

    private String lasting(NodeProcess node) {
        bench.await().pass(FAULT_MS);
        return "node " + node.id();
    }

    private String cut(NodeProcess node, Traffic traffic) throws IOException {
        bench.network().cut(traffic);
        String hit = lasting(node);
        bench.network().heal();
        return hit;
    }

    private static String cutPower(List<NodeProcess> nodes) throws IOException {
        PowerCut.cutPower(nodes);
        for (NodeProcess node : nodes) {
            new LoopDisk(node.dataDirectory()).restorePower();
        }
        return nodes.size() == 1 ? "node " + nodes.get(0).id() : "all nodes";
    }
}
