package io.lograft.torture.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.base.ErrorCode;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.dataplane.replica.ReplicaState;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.DeliveryDelay;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.DescribeGroupRequest;
import io.lograft.proto.v1.DescribeGroupResponse;
import io.lograft.proto.v1.QueueStart;
import io.lograft.torture.queue.QueueHistory;
import io.lograft.torture.sim.kafka.ClientHost;
import io.lograft.torture.sim.kafka.ClientRelease;
import io.lograft.torture.sim.kafka.ShareWorker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.jspecify.annotations.NullMarked;

/** One seed of a queue with dead letters, and by seed with key order, backoff, a delivery limit or more delayed records than its windows hold, under faults. {@link QueueHistory} has its invariants. */
@NullMarked
final class QueueWorkload implements Simulation.Script {
    static final String QUEUE = "workers";
    static final QueueStart START =
            QueueStart.newBuilder().setQueue(QUEUE).setTopic(Workload.TOPIC).build();
    private static final String DEAD = "dead";
    private static final long PHASE_MS = 12_000;
    private static final long FAULT_MS_MAX = 3_000;
    private static final long STOP_MS_MAX = 1_000;

    /** For how long a node stays in the queue after a unary call. */
    private static final long PULL_IDLE_MS = 10_000;
    /** The faults that destroy a disk spare the last copy of the workload's topic only. */
    private static final Set<Fault.Kind> LEFT_OUT =
            EnumSet.of(Fault.Kind.WIPE, Fault.Kind.LOSE, Fault.Kind.RELAPSE, Fault.Kind.CONFIG);

    private final SimScheduler scheduler;
    private final Region region;
    private final List<Fault> faults;
    private final QueueHistory history;

    QueueWorkload(SimScheduler scheduler, List<Fault> faults) {
        this.faults = faults;
        this.scheduler = scheduler;
        this.region = new Region(new SimulatedCluster(scheduler, false), 'q');
        this.history = new QueueHistory(region.operator().client().loop().clock()::wallMs);
    }

    static List<Fault> plan(long seed) {
        // One node is cut off from the others until it has been replaced, while clients still reach it.
        int alone = Math.floorMod(seed, Simulation.NODES);
        Stream<Fault> isolation = IntStream.range(0, Simulation.NODES)
                .filter(other -> other != alone && !hasKeyOrder(seed))
                .mapToObj(other -> new Fault(PHASE_MS / 4, Fault.Kind.CUT, alone, other, FAULT_MS_MAX, seed));
        return Stream.concat(FaultPlan.of(seed, Simulation.NODES, PHASE_MS).stream(), isolation)
                .filter(fault -> !LEFT_OUT.contains(fault.kind()))
                .sorted(Comparator.comparingLong(Fault::atMs))
                .toList();
    }

    @Override
    public Coverage coverage() {
        return region.coverage();
    }

    @Override
    public void run() {
        scheduler.afterEachEvent(region.invariants()::check);
        region.start();
        create();
        if (scheduler.seed() % 5 < 3) {
            writeDelayedBacklog();
        }
        List<QueueWorkerLoad> workers = IntStream.range(0, 3)
                .mapToObj(i -> new QueueWorkerLoad(new SimulatedClient(region.cluster(), "worker-" + i), history))
                .toList();
        QueueStubLoad stub = new QueueStubLoad(new SimulatedClient(region.cluster(), "stub"), history);
        List<QueuePullLoad> pullers = IntStream.range(0, 2)
                .mapToObj(i -> new QueuePullLoad(region.cluster(), "puller-" + i, history))
                .toList();
        KafkaHosts hosts = new KafkaHosts(region.cluster());
        ClientHost host = hosts.add("share-consumer", ClientRelease.KAFKA_4_3);
        List<AcknowledgeType> choices =
                List.of(AcknowledgeType.RELEASE, AcknowledgeType.REJECT, AcknowledgeType.ACCEPT);
        ShareWorker.start(
                host,
                Simulation.NODES,
                Workload.TOPIC,
                QUEUE,
                history,
                place -> choices.get(Math.min(2, host.rng().nextInt(10))));
        if (!hasKeyOrder()) {
            // It waits for no write, so it continues reading from a leader that is cut off.
            ShareWorker.start(
                    hosts.add("silent-consumer", ClientRelease.KAFKA_4_3),
                    Simulation.NODES,
                    Workload.TOPIC,
                    QUEUE,
                    history,
                    place -> AcknowledgeType.RENEW);
        }
        hosts.start(faults);
        region.startWriting();
        region.inject(faults);
        scheduler.runFor(PHASE_MS);
        region.heal();
        region.await("Progress", region.cluster()::isHealed);
        scheduler.runFor(FAULT_MS_MAX);
        region.stopWriting();
        workers.forEach(QueueWorkerLoad::calm);
        stub.calm();
        pullers.forEach(QueuePullLoad::calm);
        region.await("QueueDrains", this::isEmpty);
        List<CompletableFuture<Void>> ends =
                workers.stream().map(QueueWorkerLoad::finish).toList();
        scheduler.runFor(STOP_MS_MAX);
        if (!ends.stream().allMatch(CompletableFuture::isDone)) {
            throw region.invariants().violated("Progress", "a worker has not stopped after " + STOP_MS_MAX + " ms");
        }
        List<QueueHistory.Job> jobs = new ArrayList<>();
        Set<QueueHistory.Place> dead = new HashSet<>();
        Map<QueueHistory.Place, byte[]> values = new HashMap<>();
        read(Workload.TOPIC, (partition, record) -> {
            QueueHistory.Place place = new QueueHistory.Place(partition, record.offset());
            jobs.add(new QueueHistory.Job(place, hasKeyOrder() ? Arrays.toString(record.key()) : null, dueMs(record)));
            values.put(place, record.value());
        });
        read(DEAD, (partition, record) -> {
            QueueHistory.Place named = QueueHistory.named(record.headers());
            if (!Arrays.equals(record.value(), values.get(named))) {
                throw region.invariants()
                        .violated("LettersAreCopies", "the dead letter of " + named + " has another value");
            }
            dead.add(named);
            history.checkLetter(record.headers()).ifPresent(this::fail);
        });
        if (jobs.size() < region.acknowledged()) {
            throw region.invariants()
                    .violated(
                            "AtLeastOnce", jobs.size() + " records are left of " + region.acknowledged() + " batches");
        }
        history.check(jobs, dead, hasLimit()).ifPresent(this::fail);
        scheduler.runFor(PULL_IDLE_MS);
        hosts.killAll();
    }

    private void fail(QueueHistory.Violation broken) {
        throw region.invariants().violated(broken.invariant(), broken.example());
    }

    private void writeDelayedBacklog() {
        SimRng rng = scheduler.rng("delays");
        region.useHeaders(() -> rng.chance(hasKeyOrder() ? 100 : 700)
                ? List.of(new RecordHeader(
                        DeliveryDelay.HEADER,
                        Long.toString(rng.between(1, PHASE_MS)).getBytes(UTF_8)))
                : List.of());
        region.writeBatches(600);
    }

    private static long dueMs(RecordCursor record) {
        return record.headers().stream()
                .mapToLong(delay -> record.timestamp() + DeliveryDelay.parse(ByteBuffer.wrap(delay.value())))
                .max()
                .orElse(0);
    }

    private boolean hasLimit() {
        return scheduler.seed() % 3 != 0;
    }

    private boolean hasKeyOrder() {
        return hasKeyOrder(scheduler.seed());
    }

    private static boolean hasKeyOrder(long seed) {
        return seed % 4 < 2;
    }

    private void create() {
        region.createTopic(
                Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1", "flush", "ack"));
        region.operator().createTopic(DEAD, Map.of(QueueSettings.DEAD_LETTER_CONSENT, "true"));
        Map<String, String> limit =
                hasLimit() ? Map.of(QueueSettings.DELIVERY_LIMIT, hasKeyOrder() ? "3" : "8") : Map.of();
        region.call(
                Rpc.ALTER_CONFIG,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setGroup(QUEUE))
                        .putSet(QueueSettings.KEY_ORDER, Boolean.toString(hasKeyOrder()))
                        .putSet(QueueSettings.LOCK, "1000")
                        .putSet(QueueSettings.WINDOW, "100")
                        .putAllSet(limit)
                        .putSet(QueueSettings.BACKOFF, scheduler.seed() % 2 == 0 ? "0" : "30")
                        .putSet(QueueSettings.BACKOFF_MAX, "4000")
                        .putSet(QueueSettings.DEAD_LETTER_TOPIC, DEAD)
                        .build(),
                AlterConfigResponse::getError);
        region.await("Progress", region.cluster()::isHealed);
    }

    private boolean isEmpty() {
        return region
                        .call(
                                Rpc.DESCRIBE_GROUP,
                                DescribeGroupRequest.newBuilder()
                                        .setGroup(QUEUE)
                                        .build(),
                                DescribeGroupResponse::getError)
                        .getQueuePartitionsList()
                        .stream()
                        .filter(partition -> partition.getWaiting() == 0
                                && partition.getStartOffset() >= region.ends().get(partition.getPartition()))
                        .count()
                == Region.PARTITIONS;
    }

    /** Reads the leaders' logs. */
    private void read(String topic, BiConsumer<Integer, RecordCursor> sink) {
        region.await("Progress", region.cluster()::isHealed);
        List<Scan> scans = new ArrayList<>();
        region.cluster()
                .nodes()
                .forEach(node -> node.visitPartitions(replica -> {
                    if (replica.metadata().topic().equals(topic) && replica.role() == ReplicaState.LEADING) {
                        Scan scan = new Scan(replica.log(), sink);
                        scans.add(scan);
                        scan.onBatches(List.of(), 0);
                    }
                }));
        scheduler.runFor(100);
        region.await("Progress", () -> scans.stream().allMatch(scan -> scan.done));
    }

    private final class Scan implements ReplicaLog.ReadCallback {
        private final ReplicaLog log;
        private final BiConsumer<Integer, RecordCursor> sink;
        private boolean done;

        private Scan(ReplicaLog log, BiConsumer<Integer, RecordCursor> sink) {
            this.log = log;
            this.sink = sink;
        }

        @Override
        public void onBatches(List<ByteBuffer> buffers, long nextOffset) {
            RecordBatch batch = new RecordBatch();
            RecordCursor records = new RecordCursor();
            for (ByteBuffer buffer : buffers) {
                for (int at = buffer.position(); at < buffer.limit(); at = batch.endPosition()) {
                    records.reset(batch.wrap(buffer, at));
                    while (!batch.isControl() && records.next()) {
                        sink.accept(log.id().partition(), records);
                    }
                }
            }
            done = nextOffset >= log.endOffset();
            if (!done) {
                log.read(nextOffset, log.endOffset(), 1 << 20, this);
            }
        }

        @Override
        public void onError(ErrorCode code, String message) {
            throw region.invariants().violated("Progress", log.id() + " cannot be read: " + message);
        }
    }
}
