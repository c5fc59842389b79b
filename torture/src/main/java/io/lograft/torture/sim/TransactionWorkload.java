package io.lograft.torture.sim;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimScheduler;
import io.lograft.torture.sim.kafka.ClientHost;
import io.lograft.torture.sim.kafka.ClientRelease;
import io.lograft.torture.sim.kafka.LogFacts;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** One seed of the transactional workload, on the cluster and under the faults of {@link RecordWorkload}. */
@NullMarked
final class TransactionWorkload implements Simulation.Script {
    static final int PARTITIONS = 2;
    private static final long FAULTY_MS = 15_000;

    /** A {@link Copier} that reads this many records at once has enough of a backlog to merge batches. */
    private static final int BACKLOG_RECORDS = 30;

    private final SimScheduler scheduler;
    private final SimulatedCluster cluster;
    private final TransactionHistory history;
    private final TransactionalReplicas replicas;
    private final SimulatedClient admin;
    private final Operator operator;
    private final FaultInjector injector;
    private final List<Fault> faults;
    private final boolean kafka;
    private int copiers;

    TransactionWorkload(SimScheduler scheduler, List<Fault> faults, boolean kafka) {
        this.faults = faults;
        this.kafka = kafka;
        this.scheduler = scheduler;
        cluster = new SimulatedCluster(scheduler, kafka);
        history = new TransactionHistory(cluster);
        replicas = new TransactionalReplicas(cluster, history);
        operator = Operator.of(cluster, "admin");
        admin = operator.client();
        injector = new FaultInjector(
                cluster,
                new TopicAdmin(admin, PARTITIONS, Simulation.NODES),
                history::end,
                () -> false,
                silenceMs -> {});
    }

    /** Atomicity is not promised for {@code flush=async}, so those seeds compact instead. */
    static boolean isCompacted(Profile profile) {
        return profile == Profile.COMPACTION || profile == Profile.ASYNC_FLUSH;
    }

    static List<Fault> plan(long seed) {
        return FaultPlan.of(seed, Simulation.NODES, FAULTY_MS);
    }

    /** Acknowledged batches and ELR elections are not counted. */
    @Override
    public Coverage coverage() {
        return cluster.coverage(
                        history.batches(),
                        0,
                        history.acknowledgedRecords(),
                        history.readRecords(),
                        cluster.leaderEpochs(),
                        0)
                .plus(Coverage.ofMergedBatches(kafka ? 0 : history.mergedBatches()));
    }

    @Override
    public void run() {
        scheduler.afterEachEvent(replicas::check);
        cluster.start();
        scheduler.runUntil("all brokers are in service", cluster::isHealed, Simulation.WAIT_MS);
        TopicId topic = createTopics();
        if (kafka) {
            runKafkaClients(topic);
        } else {
            runClients(topic);
        }
        scheduler.runFor(500);
        replicas.checkAll();
    }

    private void runClients(TopicId topic) {
        List<RawTransactor> writers = IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new RawTransactor(cluster, history, new TopicIdPartition(topic, index), index == 1))
                .toList();
        if (copies() && Merging.isOn(scheduler.seed())) {
            writers.forEach(writer -> writer.writeBatchesOf(BACKLOG_RECORDS));
        }
        writers.forEach(RawTransactor::start);
        CommittedReader reader = new CommittedReader(admin, history, topic);
        admin.loop().execute(() -> read(reader, 0));
        if (copies()) {
            startCopier(topic);
            startCopier(topic);
        }
        inject();
        writers.forEach(RawTransactor::stop);
        converge(() -> writers.stream().allMatch(RawTransactor::isStopped));
    }

    private void runKafkaClients(TopicId topic) {
        KafkaHosts hosts = new KafkaHosts(cluster);
        Function<String, ClientHost> versionOne =
                name -> hosts.add(name, ClientRelease.KAFKA_2_8, ClientRelease.KAFKA_3_9);
        LogFacts facts = hosts.facts(
                history::end, (id, offset) -> cluster.profile() == Profile.RETENTION && offset < history.end(id));
        List<TopicIdPartition> partitions = KafkaLoad.partitionsOf(topic, PARTITIONS);
        List<KafkaTransactor> writers = IntStream.range(0, PARTITIONS)
                .mapToObj(index ->
                        new KafkaTransactor(versionOne.apply("transactor" + index), history, cluster.profile()))
                .toList();
        writers.forEach(KafkaTransactor::start);
        KafkaReader reader = new KafkaReader(
                hosts.add("reader", ClientRelease.values()),
                List.of(Workload.TOPIC),
                true,
                facts,
                (id, position, batch) -> history.onRead(id, position, batch, "ReadCommitted"));
        reader.start(partitions);
        if (copies()) {
            partitions.forEach(input -> new KafkaCopier(
                            versionOne.apply("copier" + input.partition()), history, cluster.profile(), facts, input)
                    .start());
        }
        hosts.start(faults);
        inject();
        writers.forEach(KafkaTransactor::stop);
        reader.calm();
        converge(() -> writers.stream().allMatch(KafkaTransactor::isStopped));
        await("Progress", () -> reader.hasRead(partitions));
        hosts.killAll();
    }

    /** The loop that copies the main topic must see every record. */
    private boolean copies() {
        return cluster.profile().keepsBatchesOf(Workload.TOPIC);
    }

    private void inject() {
        injector.start(faults);
        scheduler.runFor(FAULTY_MS);
        injector.heal();
    }

    private void converge(BooleanSupplier writersStopped) {
        await("EveryTransactionEnds", () -> writersStopped.getAsBoolean() && !history.hasOpenTransactions());
        await("CopiedExactlyOnce", () -> !copies() || history.isCopied());
        await("Progress", () -> cluster.isHealed() && !history.hasOpenTransactions());
    }

    private void await(String invariant, BooleanSupplier condition) {
        cluster.await(invariant, condition, () -> "the faults have ended");
    }

    private TopicId createTopics() {
        operator.useOneOffsetsPartition();
        TopicId topic = operator.createTopic(Workload.TOPIC, PARTITIONS, operator.transactionalConfigs());
        operator.createTopic(Copier.TOPIC, operator.transactionalConfigs());
        operator.createOffsetsTopic();
        scheduler.runUntil("all brokers know the topics", cluster::isHealed, Simulation.WAIT_MS);
        return topic;
    }

    /** Starts over now and then, to read from disk. */
    private void read(CommittedReader reader, int round) {
        if (round % 30 == 0) {
            reader.assign(
                    IntStream.range(0, PARTITIONS).boxed().collect(Collectors.toMap(index -> index, index -> 0L)));
        }
        reader.poll();
        admin.loop().schedule(100, () -> read(reader, round + 1));
    }

    private void startCopier(TopicId topic) {
        new Copier(new SimulatedClient(cluster, "copier" + copiers++), history, topic, () -> startCopier(topic))
                .start();
    }
}
