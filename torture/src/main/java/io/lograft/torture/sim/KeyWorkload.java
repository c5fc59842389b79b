package io.lograft.torture.sim;

import io.lograft.base.sim.SimScheduler;
import io.lograft.metadata.op.IndexConfigs;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.batch.MessageIds;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * One seed of stubs that publish with message IDs and conditions and read by key, while plain and transactional producers write the same
 * keys. The seed decides on retention, compaction and tiered storage. {@link KeyHistory} has the invariants.
 */
@NullMarked
final class KeyWorkload implements Simulation.Script {
    private static final long PHASE_MS = 20_000;
    private static final int STUBS = 3;

    /** The faults that destroy a disk spare the last copy of the workload's topic only. */
    private static final Set<Fault.Kind> LEFT_OUT =
            EnumSet.of(Fault.Kind.WIPE, Fault.Kind.LOSE, Fault.Kind.RELAPSE, Fault.Kind.CONFIG);

    private final SimScheduler scheduler;
    private final List<Fault> faults;
    private final Region region;
    private final long windowMs;
    private final KeyHistory history;

    KeyWorkload(SimScheduler scheduler, List<Fault> faults) {
        this.scheduler = scheduler;
        this.faults = faults;
        SimulatedStore store = new SimulatedStore(scheduler, "store");
        this.region = new Region(
                isTiered()
                        ? SimulatedCluster.tiered(scheduler, "n", store, store)
                        : new SimulatedCluster(scheduler, false),
                'k');
        // Compaction waits for the window.
        this.windowMs =
                TransactionWorkload.isCompacted(region.cluster().profile()) ? 10_000 : MessageIds.WINDOW_MS_DEFAULT;
        this.history = new KeyHistory(region, windowMs);
    }

    static List<Fault> plan(long seed) {
        return FaultPlan.of(seed, Simulation.NODES, PHASE_MS).stream()
                .filter(fault -> !LEFT_OUT.contains(fault.kind()))
                .toList();
    }

    private boolean isTiered() {
        return scheduler.seed() % 5 == 0;
    }

    @Override
    public Coverage coverage() {
        return region.cluster()
                .coverage(
                        history.written(),
                        region.acknowledged(),
                        history.written(),
                        history.read(),
                        region.cluster().leaderEpochs(),
                        0);
    }

    @Override
    public void run() {
        SimulatedCluster cluster = region.cluster();
        TransactionHistory transactions = new TransactionHistory(cluster);
        TransactionalReplicas replicas = new TransactionalReplicas(cluster, transactions);
        scheduler.afterEachEvent(() -> {
            replicas.check();
            region.invariants().check();
            history.checkCommits();
        });
        region.start();
        createTopic();
        history.watch(region.ledgers());
        List<RawTransactor> transactors = region.partitions().stream()
                .map(id -> new RawTransactor(cluster, transactions, id, false))
                .toList();
        List<KeyStub> stubs = IntStream.range(0, STUBS)
                .mapToObj(i -> new KeyStub(cluster, i, history))
                .toList();
        if (scheduler.seed() % 3 == 0) {
            transactors.forEach(RawTransactor::start);
        }
        stubs.forEach(KeyStub::start);
        region.startWriting();
        region.inject(faults);
        scheduler.runFor(PHASE_MS);
        region.heal();
        region.await("Progress", cluster::isHealed);
        long written = history.written();
        region.await("Progress", () -> history.written() > written + 20);
        region.stopWriting();
        stubs.forEach(KeyStub::stop);
        region.await("Progress", () -> stubs.stream().allMatch(KeyStub::isIdle));
        history.checkRefusals();
    }

    private void createTopic() {
        Map<String, String> configs =
                new TreeMap<>(Map.of(IndexConfigs.KEY_INDEX, "true", "message.id.window.ms", Long.toString(windowMs)));
        if (isTiered()) {
            TierWorkload.awaitStore(region);
            configs.putAll(Map.of(TierConfigs.ENABLE, "true", "local.retention.ms", "500"));
        }
        region.createTopic(configs);
    }
}
