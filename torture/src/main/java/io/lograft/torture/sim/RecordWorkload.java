package io.lograft.torture.sim;

import io.lograft.base.sim.SimScheduler;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Producers and consumers run under faults. Then the cluster is healed, and every record must be there. */
@NullMarked
final class RecordWorkload implements Simulation.Script {
    private static final long FAULTY_MS = 60_000;
    private static final long SETTLE_MS = 1_000;

    private final SimScheduler scheduler;
    private final SimulatedCluster cluster;
    private final List<Fault> faults;
    private final Invariants invariants;
    private final GroupInvariants groups;
    private final Workload clients;
    private final FaultInjector injector;
    private final @Nullable KafkaHosts kafkaHosts;

    /** With {@code kafka}, most clients use Kafka's protocol. */
    RecordWorkload(SimScheduler scheduler, List<Fault> faults, boolean kafka) {
        this.scheduler = scheduler;
        this.faults = faults;
        cluster = new SimulatedCluster(scheduler, kafka);
        invariants = new Invariants(cluster);
        groups = new GroupInvariants(cluster);
        kafkaHosts = kafka ? new KafkaHosts(cluster) : null;
        clients = new Workload(
                cluster, invariants, kafkaHosts == null ? null : new KafkaLoad(cluster, invariants, kafkaHosts));
        injector = new FaultInjector(cluster, clients.admin(), invariants::end, clients::renewTopic, clients::beSilent);
    }

    static List<Fault> plan(long seed) {
        return FaultPlan.of(seed, Simulation.NODES, FAULTY_MS);
    }

    @Override
    public void run() {
        start();
        runUnderFaults(FAULTY_MS);
        finish();
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    Invariants invariants() {
        return invariants;
    }

    void start() {
        scheduler.afterEachEvent(invariants::check);
        if (clients.group() != null) {
            scheduler.afterEachEvent(groups::check);
        }
        cluster.start();
        await("all brokers are in service", cluster::isHealed);
        clients.start();
        await("the topics are made", clients::isRunning);
    }

    /** Ends with a healed cluster, on which the clients still run. */
    void runUnderFaults(long forMs) {
        injector.start(faults);
        if (kafkaHosts != null) {
            kafkaHosts.start(faults);
        }
        scheduler.runFor(forMs);
        injector.heal();
        await("the topics are there after healing", clients::isRunning);
        await("all replicas are in sync after healing", cluster::isHealed);
    }

    /** Stops the clients, and checks that everything has arrived. */
    void finish() {
        await("every writer makes progress after healing", clients.everyWriterProgresses());
        clients.stopWriting();
        await("all records are answered after healing", clients::isAnswered);
        await("readers have read everything", clients::hasReadAll);
        if (clients.group() != null) {
            cluster.await(
                    "Progress",
                    () -> groups.hasConverged(clients.group().living(), invariants),
                    () -> "the group has not read everything: " + groups.state());
        }
        await("metadata and replicas are whole", cluster::isHealed);
        scheduler.runFor(SETTLE_MS);
        if (kafkaHosts != null) {
            kafkaHosts.killAll();
        }
        if (cluster.profile().hasTimeouts()) {
            invariants.cleanup().checkAfterIdling();
        }
        invariants.checkHealed();
    }

    private void await(String what, BooleanSupplier condition) {
        scheduler.runUntil(what, condition, Simulation.WAIT_MS);
    }

    @Override
    public Coverage coverage() {
        return cluster.coverage(
                        invariants.committedBatches(),
                        invariants.acknowledgedBatches(),
                        clients.acknowledgedRecords(),
                        clients.readRecords(),
                        invariants.leaderChanges(),
                        invariants.elrElections())
                .plus(Coverage.ofMergedBatches(clients.mergedBatches()));
    }
}
