package io.lograft.torture.sim;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.base.sim.SimRng;
import io.lograft.base.sim.SimScheduler;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Real clients that write, read and change things. */
final class Workload {
    static final String TOPIC = "orders";
    private static final int WRITERS = 3;
    private static final int READERS = 2;
    private static final int PIPELINING_WRITERS = 2;
    private static final int GROUP_EVERY = 4;
    private static final long CALL_MS = 60_000;
    private static final int[] SEGMENT_MS = {2_000, 10_000, 600_000};

    private final SimScheduler scheduler;
    private final SimRng rng;
    private final int partitions;
    private final SimulatedClient admin;
    private final List<Writer> writers = new ArrayList<>();
    private final List<Reader> readers = new ArrayList<>();
    private final ShortLivedTopic shortLived;
    private final int brokers;
    private final GroupLoad group;
    private final SimulatedCluster cluster;
    private final Invariants invariants;
    private final List<PipeliningWriter> pipelining = new ArrayList<>();
    private final RecordDeleter deleter;

    /** Null unless Kafka clients take the place of most others. */
    private final KafkaLoad kafka;

    private boolean created;
    private long mergedBatches;

    Workload(SimulatedCluster cluster, Invariants invariants, KafkaLoad kafka) {
        this.kafka = kafka;
        this.scheduler = cluster.scheduler();
        this.rng = scheduler.rng("workload");
        this.partitions = 2 + rng.nextInt(3);
        this.admin = new SimulatedClient(cluster, "admin");
        List<TopicPartition> all = IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(TOPIC, partition))
                .toList();
        this.cluster = cluster;
        this.invariants = invariants;
        this.deleter = new RecordDeleter(admin, invariants);
        this.brokers = cluster.nodes().size();
        invariants.checkCommits(this::countIfMerged);
        for (int i = 0; i < (kafka == null ? WRITERS : 1); i++) {
            writers.add(new Writer(new SimulatedClient(cluster, "writer" + i), i, TOPIC, invariants));
        }
        Writer drafts = ShortLivedTopic.writer(new SimulatedClient(cluster, "drafter"), WRITERS, invariants);
        RenewedReader draftReader =
                kafka == null ? ShortLivedTopic.reader(new SimulatedClient(cluster, "draft reader"), invariants) : null;
        this.shortLived = new ShortLivedTopic(new SimulatedClient(cluster, "editor"), drafts, draftReader);
        this.group = kafka == null && withGroup(scheduler.seed()) ? new GroupLoad(cluster, invariants) : null;
        for (int i = 0; kafka == null && i < READERS; i++) {
            readers.add(new Reader(new SimulatedClient(cluster, "reader" + i), all, i > 0, invariants));
        }
    }

    /** Whether members of a group read, too. Not always, for the state of groups is one more topic on each node. */
    static boolean withGroup(long seed) {
        return seed % GROUP_EVERY == GROUP_EVERY - 1;
    }

    /** Makes the topic, then writes and reads. */
    void start() {
        int minIsr = FaultPlan.losesDisks(scheduler.seed()) || rng.chance(500) ? 2 : 1;
        CreateTopicRequest request = CreateTopicRequest.newBuilder()
                .setName(TOPIC)
                .setPartitions(partitions)
                .setReplicationFactor(3)
                .putAllConfigs(Map.of(
                        "min.insync.replicas", Integer.toString(minIsr),
                        "segment.ms", Integer.toString(SEGMENT_MS[rng.nextInt(SEGMENT_MS.length)])))
                .putAllConfigs(new TreeMap<>(cluster.profile().topicConfigs()))
                .build();
        scheduler.note(cluster.profile() + ", " + partitions + " partitions, min.insync.replicas " + minIsr);
        admin.calls()
                .call(Rpc.CREATE_TOPIC, request, CreateTopicResponse::getError, true, CALL_MS)
                .whenComplete((answer, failed) -> {
                    ErrorCode code = failed == null
                            ? ErrorCode.of(answer.reply().getError().getCodeValue())
                            : ErrorCode.UNKNOWN;
                    // It exists already, by this very call, if an answer was lost.
                    if (code != ErrorCode.NONE && !(code == ErrorCode.TOPIC_EXISTS && answer.doubted())) {
                        scheduler.note("the topic cannot be made: " + answer + " " + failed);
                        return;
                    }
                    created = true;
                    writers.forEach(Writer::start);
                    admin.metadata()
                            .topic(TOPIC, CALL_MS)
                            .thenAccept(topic -> admin.loop().execute(() -> startClients(topic.id())));
                    shortLived.start();
                    startGroup();
                });
    }

    private void startClients(TopicId topic) {
        readers.forEach(reader -> reader.start(topic));
        if (cluster.profile() == Profile.RETENTION) {
            deleter.start(new TopicIdPartition(topic, 0));
        }
        if (kafka != null) {
            kafka.start(topic, partitions, WRITERS + 1);
        } else if (cluster.profile().hasTimeouts()) {
            for (int i = 0; i < PIPELINING_WRITERS; i++) {
                pipelining.add(new PipeliningWriter(
                        new SimulatedClient(cluster, "pipeliner" + i),
                        WRITERS + 1 + i,
                        new TopicIdPartition(topic, i),
                        invariants));
            }
            pipelining.forEach(PipeliningWriter::start);
            scheduler.schedule(
                    rng.between(1_000, 40_000),
                    "a writer idles",
                    () -> writers.get(0).beSilent(Profile.PRODUCER_EXPIRATION_MS + 1_000));
        }
    }

    /** A condition that holds once every writer has had a further record acknowledged. */
    BooleanSupplier everyWriterProgresses() {
        long[] before = acknowledgedByWriter();
        return () -> {
            long[] now = acknowledgedByWriter();
            return IntStream.range(0, before.length).allMatch(i -> now[i] > before[i]);
        };
    }

    private long[] acknowledgedByWriter() {
        return LongStream.concat(
                        writers.stream().mapToLong(Writer::acknowledged),
                        kafka == null
                                ? pipelining.stream().mapToLong(PipeliningWriter::acknowledged)
                                : kafka.acknowledgedByWriter())
                .toArray();
    }

    /** Its topic gets one partition: groups of one name live on one, and the others would only take time. */
    private void startGroup() {
        if (group != null) {
            AlterConfigRequest request = AlterConfigRequest.newBuilder()
                    .setResource(ConfigResource.newBuilder().setCluster(true))
                    .putSet("offsets.topic.num.partitions", "1")
                    .build();
            admin.calls()
                    .call(Rpc.ALTER_CONFIG, request, reply -> reply.getError(), true, CALL_MS)
                    .whenComplete((answer, failed) -> group.start());
        }
    }

    TopicAdmin admin() {
        return new TopicAdmin(admin, partitions, brokers);
    }

    /** Null if there is none. */
    GroupLoad group() {
        return group;
    }

    boolean isRunning() {
        return created && shortLived.isThere();
    }

    /** Deletes a topic and makes it again; false if that is under way already. */
    boolean renewTopic() {
        return shortLived.renew();
    }

    /** Nobody writes for so long: what was acknowledged last stays the end of everything. */
    void beSilent(long forMs) {
        writers.forEach(writer -> writer.beSilent(forMs));
        if (kafka != null) {
            kafka.beSilent(forMs);
        }
    }

    void stopWriting() {
        if (group != null) {
            group.calm();
        }
        if (kafka != null) {
            kafka.stopWriting();
        }
        writers.forEach(Writer::stop);
        pipelining.forEach(PipeliningWriter::stop);
        deleter.stop();
        shortLived.stopWriting();
    }

    /** Whether every record that was taken was answered. */
    boolean isAnswered() {
        return writers.stream().allMatch(Writer::isAnswered)
                && pipelining.stream().allMatch(PipeliningWriter::isAnswered)
                && (kafka == null || kafka.isAnswered());
    }

    boolean hasReadAll() {
        return kafka == null
                ? readers.stream().allMatch(Reader::hasReadAll) && shortLived.hasReadAll()
                : kafka.hasReadAll();
    }

    long acknowledgedRecords() {
        return LongStream.of(acknowledgedByWriter()).sum();
    }

    long mergedBatches() {
        return mergedBatches;
    }

    /** Writers with higher numbers build their batches themselves. */
    private void countIfMerged(RecordBatch batch) {
        if (batch.hasProducerId() && Merging.isMerged(scheduler.seed(), batch)) {
            RecordCursor records = new RecordCursor().reset(batch);
            mergedBatches += records.next() && SentRecord.of(records).writer() <= WRITERS ? 1 : 0;
        }
    }

    long readRecords() {
        return readers.stream().mapToLong(Reader::read).sum()
                + (group == null ? 0 : group.read())
                + (kafka == null ? 0 : kafka.read());
    }
}
