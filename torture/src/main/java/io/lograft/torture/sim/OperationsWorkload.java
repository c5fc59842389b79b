package io.lograft.torture.sim;

import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The clients of {@link RecordWorkload} run beside others that meet ACLs, a quota and schema validation. Nodes also shut down gracefully during
 * the faults, and a rolling restart follows the healing.
 */
@NullMarked
final class OperationsWorkload implements Simulation.Script {
    private static final long FAULTY_MS = 12_000;

    /** After this long, no shutdown, restart or slow sync of the faults is still under way. */
    private static final long AFTERMATH_MS = 3_000;

    private final SimulatedCluster cluster;
    private final RecordWorkload records;

    OperationsWorkload(SimScheduler scheduler, List<Fault> faults) {
        records = new RecordWorkload(scheduler, faults, scheduler.seed() % 5 == 0);
        cluster = records.cluster();
        cluster.enforceAcls();
    }

    /** A graceful shutdown begins shortly before or after some of the usual faults. */
    static List<Fault> plan(long seed) {
        SimRng rng = new SimScheduler(seed).rng("shutdowns");
        List<Fault> faults = new ArrayList<>();
        for (Fault fault : FaultPlan.of(seed, Simulation.NODES, FAULTY_MS)) {
            faults.add(fault);
            if (rng.chance(400)) {
                faults.add(new Fault(
                        fault.atMs() - 100 + rng.between(0, 300),
                        Fault.Kind.SHUT_DOWN,
                        rng.nextInt(Simulation.NODES),
                        0,
                        rng.between(30, 1_500),
                        rng.nextLong()));
            }
        }
        faults.sort(Comparator.comparingLong(Fault::atMs));
        return faults;
    }

    @Override
    public void run() {
        SimScheduler scheduler = cluster.scheduler();
        records.start();
        Operator operator = Operator.of(cluster, "operator");
        AclLoad acls = new AclLoad(cluster, records.invariants(), operator);
        QuotaLoad quota = new QuotaLoad(cluster, records.invariants(), operator);
        SchemaLoad schemas = new SchemaLoad(cluster, records.invariants(), operator);
        scheduler.runUntil("all brokers know the topics and rights", cluster::isHealed, Simulation.WAIT_MS);
        acls.start();
        quota.start();
        schemas.start();
        records.runUnderFaults(FAULTY_MS);
        scheduler.runFor(AFTERMATH_MS);
        new RollingRestart(cluster).run();
        schemas.finish();
        quota.finish();
        acls.finish();
        records.finish();
    }

    @Override
    public Coverage coverage() {
        return records.coverage();
    }
}
