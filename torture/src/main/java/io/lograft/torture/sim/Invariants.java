package io.lograft.torture.sim;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimFailure;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.dataplane.WitnessLog;
import io.lograft.dataplane.replica.Partition;
import io.lograft.dataplane.replica.ReplicaState;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * What must hold after every event. What some leader's high watermark has passed is written down here, once and for ever;
 * every replica, every acknowledgement and every read is held against it. Costs what changed.
 */
final class Invariants {
    /** What was seen of one replica. */
    private static final class Seen {
        private ReplicaState role = ReplicaState.STANDBY;
        private int epoch = -1;
        private long highWatermark;
        private int generation = -1;
        private int checked;
        private long startOffset;
    }

    /** The replicas of one life of a node. */
    private static final class Life {
        private final SimulatedNode node;
        private final Map<Partition, Seen> replicas = new IdentityHashMap<>();
        private int life;

        Life(SimulatedNode node) {
            this.node = node;
        }
    }

    private final SimulatedCluster cluster;
    private final SimScheduler scheduler;
    private final Map<TopicIdPartition, CommittedLog> logs = new TreeMap<>();
    private final Map<SimNode, Life> lives = new LinkedHashMap<>();
    private final Map<TopicIdPartition, Map<Integer, String>> leaderOfEpoch = new HashMap<>();
    private final Map<TopicIdPartition, Set<SentRecord>> unplaced = new HashMap<>();
    private final Map<SentRecord, TopicIdPartition> notWritten = new LinkedHashMap<>();
    private final List<Consumer<RecordBatch>> commitChecks = new ArrayList<>();
    private final CleanupInvariants cleanup;
    private ClusterImage image = ClusterImage.EMPTY;
    private int leaderChanges;
    private int elrElections;

    Invariants(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.scheduler = cluster.scheduler();
        this.cleanup = new CleanupInvariants(cluster, this::log);
        cluster.nodes().forEach(node -> lives.put(node.node(), new Life(node)));
    }

    /** After each event: replicas change in those of their loop alone, the metadata in those of nobody. */
    void check() {
        if (scheduler.lastOwner() == null) {
            cluster.quorum().takeNewImages().forEach(this::onImage);
            return;
        }
        Life life = lives.get(scheduler.lastOwner());
        if (life != null) {
            life.node.forEachPartitionOf(scheduler.lastLoop(), partition -> check(life, partition));
        }
    }

    private void check(Life life, Partition partition) {
        if (life.life != life.node.node().life()) {
            life.life = life.node.node().life();
            life.replicas.clear();
        }
        check(life.node, partition, life.replicas.computeIfAbsent(partition, none -> new Seen()));
    }

    CleanupInvariants cleanup() {
        return cleanup;
    }

    /** Whether some replica has deleted the record at this offset. */
    boolean isDeleted(TopicIdPartition partition, long offset) {
        return offset < log(partition).startOffset();
    }

    /** End of what is committed to a partition. */
    long end(TopicIdPartition partition) {
        CommittedLog log = logs.get(partition);
        return log == null ? 0 : log.end();
    }

    long committedBatches() {
        return logs.values().stream().mapToLong(CommittedLog::size).sum();
    }

    long acknowledgedBatches() {
        return logs.values().stream()
                .mapToLong(CommittedLog::acknowledgedBatches)
                .sum();
    }

    int leaderChanges() {
        return leaderChanges;
    }

    /** Leaders that were eligible, and not in sync, when they were elected. */
    int elrElections() {
        return elrElections;
    }

    /** A writer was told that its record is in the log. */
    void onAcknowledged(TopicIdPartition partition, long offset, SentRecord record) {
        if (offset < 0) {
            unplaced.computeIfAbsent(partition, none -> new HashSet<>()).add(record);
            return;
        }
        SentRecord there = log(partition).recordAt(offset);
        if (!record.equals(there)) {
            long at = log(partition).offsetOf(record);
            throw violated(
                    at < 0 ? "CommittedNeverLost" : "AcknowledgedOffset",
                    partition,
                    record + " is acknowledged at " + offset + ", where " + there + " is committed; it is "
                            + (at < 0 ? "nowhere" : "at " + at));
        }
        log(partition).onAcknowledged(offset);
    }

    /** A writer was told that its batch, which has this checksum, is in the log. */
    void onBatchAcknowledged(TopicIdPartition partition, long offset, int crc) {
        CommittedBatch there = log(partition).batchAt(offset);
        if (there == null || there.crc() != crc) {
            throw violated(
                    "CommittedNeverLost",
                    partition,
                    "a batch with the checksum " + crc + " is acknowledged at " + offset + ", where " + there
                            + " is committed");
        }
        log(partition).onAcknowledged(offset);
    }

    /** The check gets each batch of every partition when it is committed. */
    void checkCommits(Consumer<RecordBatch> check) {
        commitChecks.add(check);
    }

    /** A writer gave a record up. That takes a deleted topic, or a profile with timeouts. */
    void onGivenUp(TopicIdPartition partition, SentRecord record, LograftException why) {
        log(partition).onGivenUp(record);
        if (why.code() == ErrorCode.TIMED_OUT) {
            notWritten.put(record, partition);
        }
        boolean expected = cluster.profile().hasTimeouts()
                && (why.code() == ErrorCode.TIMED_OUT || why.code() == ErrorCode.UNKNOWN_OUTCOME);
        if (!expected && image.topic(partition.topicId()) != null) {
            throw violated("Progress", partition, record + " was given up: " + why.code() + " " + why.getMessage());
        }
    }

    /** A Kafka producer's delivery timeout has passed. Its records must still be in order, and there only once. */
    void onExpired(TopicIdPartition partition, SentRecord record) {
        log(partition).allowSequenceGaps(record.writer());
        onGivenUp(partition, record, new LograftException(ErrorCode.UNKNOWN_OUTCOME, "its delivery timed out"));
    }

    /** Of the topic that has the name now, as the controller knows; null if none has. */
    TopicId topicNamed(String name) {
        return image.topics().stream()
                .filter(topic -> topic.name().equals(name))
                .map(TopicImage::id)
                .findFirst()
                .orElse(null);
    }

    /** Of which topic a batch is that was read from a partition with this index. */
    TopicIdPartition holderOf(int partition, RecordBatch batch) {
        lookAtAll();
        CommittedBatch wanted = CommittedBatch.of(batch);
        return logs.entrySet().stream()
                .filter(log -> log.getKey().partition() == partition
                        && wanted.equals(log.getValue().batchAt(batch.baseOffset())))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> scheduler.failure(
                        "ConsistentRead violated: no partition " + partition + " ever committed " + batch, null));
    }

    /** A read may come in the very event that moved the high watermark. */
    private void lookAtAll() {
        lives.values().forEach(life -> life.node.forEachPartition(replica -> check(life, replica)));
    }

    /** A reader that stood at this position got the batch. */
    void onRead(TopicIdPartition partition, long position, RecordBatch batch) {
        CommittedLog log = log(partition);
        if (batch.nextOffset() > log.end()) {
            lookAtAll();
        }
        if (batch.baseOffset() > position) {
            throw violated("ConsistentRead", partition, "from " + position + " on the reader got " + batch + ": a gap");
        }
        CommittedBatch there = log.batchAt(batch.baseOffset());
        if (!cleanup.matchesCommitted(partition, batch)) {
            throw violated("ConsistentRead", partition, "read " + batch + ", committed is " + there);
        }
    }

    /** At the end, when all is healed: every replica holds everything, and so everything that was acknowledged. */
    void checkHealed() {
        for (SimulatedNode node : cluster.nodes()) {
            node.forEachPartition(partition -> {
                CommittedLog log = log(partition.id());
                requireFirst(log.size(), node, partition, log);
            });
        }
        notWritten.forEach((record, partition) -> {
            if (log(partition).holds(record)) {
                throw violated(
                        "NotWrittenIsNotInLog",
                        partition,
                        record + " was reported as not written, and is at "
                                + log(partition).offsetOf(record));
            }
        });
        unplaced.forEach((partition, records) -> {
            for (SentRecord record : records) {
                if (!log(partition).holds(record)) {
                    throw violated("CommittedNeverLost", partition, record + " is acknowledged and not committed");
                }
            }
        });
    }

    private void onImage(ClusterImage newest) {
        for (TopicImage topic : newest.topics()) {
            for (int i = 0; i < topic.partitions().size(); i++) {
                PartitionImage partition = topic.partition(i);
                if (partition.hasLeader() && !partition.isr().contains(partition.leader())) {
                    throw violated("LeaderInIsr", new TopicIdPartition(topic.id(), i), partition.toString());
                }
                TopicImage before = image.topic(topic.id());
                if (before != null
                        && i < before.partitions().size()
                        && !before.partition(i).equals(partition)) {
                    requireForward(new TopicIdPartition(topic.id(), i), before.partition(i), partition);
                    requireWithElectable(newest, topic, i);
                    count(before.partition(i), partition);
                    scheduler.note("version " + newest.version() + ", " + topic.name() + "-" + i + ": " + partition);
                }
            }
        }
        image = newest;
    }

    private void requireForward(TopicIdPartition id, PartitionImage before, PartitionImage now) {
        if (now.leaderEpoch() < before.leaderEpoch() || now.partitionEpoch() <= before.partitionEpoch()) {
            throw violated("EpochsGoForward", id, before + " became " + now);
        }
    }

    private void count(PartitionImage before, PartitionImage now) {
        if (now.hasLeader() && now.leaderEpoch() > before.leaderEpoch()) {
            leaderChanges++;
            boolean eligible = before.elr().contains(now.leader());
            elrElections += eligible && !before.isr().contains(now.leader()) ? 1 : 0;
        }
    }

    private void check(SimulatedNode node, Partition partition, Seen before) {
        long highWatermark = partition.highWatermark();
        if (before.role == partition.role()
                && before.epoch == partition.leaderEpoch()
                && before.highWatermark == highWatermark
                && before.startOffset == partition.log().logStartOffset()
                && before.generation == partition.log().generation()) {
            return;
        }
        TopicIdPartition id = partition.id();
        boolean newRole = before.role != partition.role() || before.epoch != partition.leaderEpoch();
        if (before.generation != partition.log().generation()) {
            before.checked = 0;
            requireWhole(node, partition);
        }
        boolean leads = partition.role() == ReplicaState.LEADING;
        if (!newRole && leads && highWatermark < before.highWatermark) {
            throw violated(
                    "HighWatermarkMonotonic",
                    id,
                    node.id() + " in epoch " + before.epoch + ": " + before.highWatermark + " -> " + highWatermark);
        }
        before.role = partition.role();
        before.epoch = partition.leaderEpoch();
        before.generation = partition.log().generation();
        before.highWatermark = highWatermark;
        CommittedLog log = log(id);
        if (leads) {
            if (newRole) {
                onNewLeader(node, partition, log);
            }
            commit(node, partition, log, highWatermark);
        }
        before.startOffset = partition.log().logStartOffset();
        cleanup.onStartOffset(id, before.startOffset);
        before.checked = compare(node, partition, before.checked, log.batchesBelow(highWatermark));
    }

    /** A log that was cut still holds all that is committed, if its replica may be elected. */
    private void requireWhole(SimulatedNode node, Partition partition) {
        PartitionImage known = image.partition(partition.id());
        CommittedBatch last = log(partition.id()).last();
        boolean electable =
                known != null && (known.isr().contains(node.id()) || known.elr().contains(node.id()));
        if (electable
                && last != null
                && partition.log().endOffset() < last.nextOffset()
                && !lostUnheard(node, image, partition.metadata().topic(), partition.id(), last)) {
            throw violated(
                    "ReplicationQuorumSuperset",
                    partition.id(),
                    node.id() + " may be elected, and its log was cut to "
                            + partition.log().endOffset() + ", committed to " + last.nextOffset() + ": " + known);
        }
    }

    private void onNewLeader(SimulatedNode node, Partition partition, CommittedLog log) {
        TopicIdPartition id = partition.id();
        String leader = node.id() + " life " + node.node().life();
        String other =
                leaderOfEpoch.computeIfAbsent(id, none -> new HashMap<>()).putIfAbsent(partition.leaderEpoch(), leader);
        if (other != null && !other.equals(leader)) {
            throw violated(
                    "OneLeaderPerEpoch",
                    id,
                    "epoch " + partition.leaderEpoch() + " is led by " + other + " and by " + leader);
        }
        cleanup.onNewLeader(id, partition.leaderEpoch(), partition.log().logStartOffset());
        // Where the node hears late of its election, another was elected since, and may have committed more.
        requireFirst(log.batchesBefore(partition.leaderEpoch()), node, partition, log);
    }

    /** The replica holds so many of the committed batches. */
    private void requireFirst(int count, SimulatedNode node, Partition partition, CommittedLog log) {
        long end = count == 0 ? 0 : log.get(count - 1).nextOffset();
        if (partition.log().endOffset() < end) {
            throw violated(
                    "CommittedNeverLost",
                    partition.id(),
                    node.id() + ", " + partition.role() + " in epoch " + partition.leaderEpoch() + ", ends at "
                            + partition.log().endOffset() + ", committed to " + end);
        }
        compare(node, partition, 0, count);
    }

    /** A leader's high watermark moved: what it passed is committed from now on. */
    private void commit(SimulatedNode node, Partition partition, CommittedLog log, long highWatermark) {
        TopicIdPartition id = partition.id();
        for (ByteBuffer bytes : batchesFrom(partition, log.end())) {
            RecordBatch batch = RecordBatch.of(bytes);
            if (batch.nextOffset() > highWatermark) {
                break;
            }
            String wrong = log.add(batch, partition.leaderEpoch());
            if (wrong != null) {
                throw violated(
                        wrong.startsWith("sequence") ? "NoDuplicateFromIdempotentProducer" : "ProducerOrder",
                        id,
                        wrong + " in " + batch);
            }
            requireCopies(node, partition, batch);
            commitChecks.forEach(check -> check.accept(batch));
        }
        TopicImage topic = image.topic(id.topicId());
        if (topic != null) {
            requireWithElectable(image, topic, id.partition());
        }
    }

    /** Every replica that may be elected, now or when the others are gone, holds all that is committed. */
    private void requireWithElectable(ClusterImage newest, TopicImage topic, int index) {
        TopicIdPartition id = new TopicIdPartition(topic.id(), index);
        CommittedBatch last = log(id).last();
        if (last == null) {
            return;
        }
        PartitionImage partition = topic.partition(index);
        for (SimulatedNode node : cluster.nodes()) {
            boolean electable =
                    partition.isr().contains(node.id()) || partition.elr().contains(node.id());
            if (electable
                    && !node.disk().holds(topic.name(), id, last)
                    && !lostUnheard(node, newest, topic.name(), id, last)) {
                throw violated(
                        "ReplicationQuorumSuperset",
                        id,
                        node.id() + " may be elected and does not hold " + last + ": " + partition + "; its disk has "
                                + node.disk().describe(topic.name(), id));
            }
        }
    }

    /** The replica held the batch and lost it with its disk, and the controller cannot know yet. */
    private static boolean lostUnheard(
            SimulatedNode node, ClusterImage newest, String topic, TopicIdPartition id, CommittedBatch batch) {
        return node.disk().heldBefore(topic, id, batch)
                && node.disk().isBeforeLoss(newest.broker(node.id()).incarnation());
    }

    /** What is committed is durable on at least the minimum of replicas; unless some have deleted the topic already. */
    private void requireCopies(SimulatedNode leader, Partition partition, RecordBatch batch) {
        if (image.partition(partition.id()) == null) {
            return;
        }
        int copies = 0;
        CommittedBatch committed = CommittedBatch.of(batch);
        for (SimulatedNode node : cluster.nodes()) {
            boolean holds = node.disk().holds(partition.metadata().topic(), partition.id(), committed)
                    || node.disk().heldBefore(partition.metadata().topic(), partition.id(), committed);
            copies += holds ? 1 : 0;
        }
        if (copies < partition.metadata().minInsyncReplicas()) {
            throw violated(
                    "ReplicationQuorumSuperset",
                    partition.id(),
                    "leader " + leader.id() + " committed " + batch + " with " + copies + " durable copies");
        }
    }

    private int compare(SimulatedNode node, Partition partition, int from, int to) {
        if (from >= to) {
            return from;
        }
        CommittedLog log = log(partition.id());
        long offset = Math.max(log.get(from).baseOffset(), partition.log().logStartOffset());
        Iterator<ByteBuffer> batches = batchesFrom(partition, offset).iterator();
        while (offset < log.get(to - 1).nextOffset()) {
            RecordBatch mine = batches.hasNext() ? RecordBatch.of(batches.next()) : null;
            if (mine == null || mine.baseOffset() > offset || !cleanup.matchesCommitted(partition.id(), mine)) {
                throw violated(
                        "LogsAgreeBelowHighWatermark",
                        partition.id(),
                        node.id() + " has " + mine + ", committed is " + log.get(log.batchesBelow(offset)));
            }
            offset = mine.nextOffset();
        }
        return to;
    }

    private CommittedLog log(TopicIdPartition partition) {
        return logs.computeIfAbsent(partition, none -> new CommittedLog());
    }

    static List<ByteBuffer> batchesFrom(Partition partition, long offset) {
        List<ByteBuffer> all = ((WitnessLog) partition.log()).batches();
        int low = 0;
        int high = all.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (RecordBatch.of(all.get(middle)).nextOffset() <= offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return all.subList(low, all.size());
    }

    private SimFailure violated(String invariant, TopicIdPartition partition, String what) {
        return scheduler.failure(invariant + " violated for partition " + partition + ": " + what, null);
    }
}
