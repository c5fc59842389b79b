package io.lograft.sql.connector;

import io.lograft.sql.operator.Internals;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.flink.api.connector.source.Boundedness;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.connector.base.source.reader.RecordsBySplits;
import org.apache.flink.connector.base.source.reader.RecordsWithSplitIds;
import org.apache.flink.connector.base.source.reader.splitreader.SplitsChange;
import org.apache.flink.connector.kafka.source.metrics.KafkaSourceReaderMetrics;
import org.apache.flink.connector.kafka.source.reader.KafkaPartitionSplitReader;
import org.apache.flink.connector.kafka.source.split.KafkaPartitionSplit;
import org.apache.kafka.clients.Metadata;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.consumer.internals.SubscriptionState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a subtask's partitions, on Flink's fetcher thread. Flink's reader would silently continue after deleted records, and at the old
 * offset of a recreated topic. This one puts a {@link Jump} among the records, which reaches the checkpoint in order with them.
 */
@SuppressWarnings("try") // The superclass's close() may throw InterruptedException.
final class PartitionReader extends KafkaPartitionSplitReader {
    private final String topic;
    private final boolean bounded;
    private final Consumer<?, ?> client;
    /** Fetch requests name the topic by the ID in here, so it tells which topic the records came from. */
    private final Metadata metadata;

    private final SubscriptionState subscriptions;
    private final Map<TopicPartition, Uuid> topicIds = new HashMap<>();

    /** The starting offsets that came without a topic ID, and so may be an earlier topic's. */
    private final Map<TopicPartition, Long> unidentified = new HashMap<>();

    /** The offset after what has been handed to the task. */
    private final Map<TopicPartition, Long> delivered = new HashMap<>();

    /** The leader epochs of those offsets. */
    private final Map<TopicPartition, Integer> epochs = new HashMap<>();

    /** Partitions whose checkpointed epoch the consumer does not have yet. */
    private final Map<TopicPartition, PartitionState> restored = new HashMap<>();

    /** Not a record: its offset is the partition's next one. */
    static final class Jump extends ConsumerRecord<byte[], byte[]> {
        final Uuid topicId;
        final int lastEpoch;
        final int clusterHash;
        /** What the query has missed, if anything. */
        final @Nullable String gap;

        private Jump(
                TopicPartition partition,
                long next,
                int lastEpoch,
                int clusterHash,
                Uuid topicId,
                @Nullable String gap) {
            super(partition.topic(), partition.partition(), next, null, null);
            this.topicId = topicId;
            this.lastEpoch = lastEpoch;
            this.clusterHash = clusterHash;
            this.gap = gap == null ? null : "topic " + topic() + ", partition " + partition() + ": " + gap;
        }
    }

    /** The consumer must have {@code auto.offset.reset=none}. */
    PartitionReader(TopicSource source, SourceReaderContext context, KafkaSourceReaderMetrics metrics) {
        super(source.properties(), context, metrics);
        topic = source.positions().topic;
        bounded = source.getBoundedness() == Boundedness.BOUNDED;
        client = (Consumer<?, ?>) Internals.get(this, "consumer");
        metadata = (Metadata) Internals.get(client, "delegate", "metadata");
        subscriptions = (SubscriptionState) Internals.get(client, "delegate", "subscriptions");
    }

    @Override
    public void handleSplitsChanges(SplitsChange<KafkaPartitionSplit> change) {
        change.splits().forEach(split -> topicIds.put(split.getTopicPartition(), new PartitionState(split).topicId));
        change.splits().forEach(split -> delivered.put(split.getTopicPartition(), split.getStartingOffset()));
        change.splits().stream()
                .filter(split -> Uuid.ZERO_UUID.equals(topicIds.get(split.getTopicPartition())))
                .forEach(split -> unidentified.put(split.getTopicPartition(), split.getStartingOffset()));
        for (KafkaPartitionSplit split : change.splits()) {
            if (split instanceof PartitionState saved && saved.leaderEpoch >= 0) {
                restored.put(split.getTopicPartition(), new PartitionState(saved));
            }
        }
        super.handleSplitsChanges(change);
    }

    @Override
    public RecordsWithSplitIds<ConsumerRecord<byte[], byte[]>> fetch() throws IOException {
        Jumps jumps = new Jumps();
        try {
            if (identify(jumps)) {
                return jumps.build();
            }
        } catch (WakeupException otherWork) {
            return jumps.build();
        }

        restored.keySet().retainAll(client.assignment());
        restored.values().removeIf(this::restoreEpoch);
        RecordsWithSplitIds<ConsumerRecord<byte[], byte[]>> records;
        try {
            records = super.fetch();
        } catch (OffsetOutOfRangeException missing) {
            if (missing instanceof LogTruncationException) {
                rewind(missing);
            }
            return isRecreated() ? jumps.build() : skip(missing);
        }
        if (isRecreated()) {
            // The next call starts over, and fetches these records again if they are the new topic's.
            requireUnbounded();
            return jumps.build();
        }
        // Otherwise the deletion of a transaction's marker after the last record would look like a gap.
        client.assignment().stream()
                .filter(partition -> !restored.containsKey(partition))
                .forEach(partition -> jumps.add(partition, position(partition), null));
        return new Both<>(records, jumps.build());
    }

    /** Returns false while the partition has no leader: Flink would wait for its check, and read no other partition. */
    private boolean restoreEpoch(PartitionState saved) {
        TopicPartition partition = saved.getTopicPartition();
        if (metadata.currentLeader(partition).leader.isEmpty()) {
            client.pause(List.of(partition));
            metadata.requestUpdate(false);
            return false;
        }
        client.resume(List.of(partition));
        if (saved.topicId.equals(topicId()) && saved.clusterHash == clusterHash()) {
            epochs.put(partition, saved.leaderEpoch);
            seekToDelivered(partition);
        }
        return true;
    }

    private int clusterHash() {
        return Objects.hashCode(metadata.fetch().clusterResource().clusterId());
    }

    /** Does not wait for the check for a truncation, whose failure only a fetch may report. */
    private long position(TopicPartition partition) {
        SubscriptionState.FetchPosition known = subscriptions.position(partition);
        return known == null ? client.position(partition) : known.offset;
    }

    /** Flink asks for positions after its poll, which can fail and discard the other partitions' records. */
    private void rewind(OffsetOutOfRangeException missing) throws IOException {
        for (TopicPartition partition : client.assignment()) {
            long next = delivered.getOrDefault(partition, -1L);
            if (bounded || next < 0) {
                throw new IOException("the topic " + topic + " was truncated while the query read it", missing);
            }
            if (!missing.partitions().contains(partition)) {
                seekToDelivered(partition);
            }
        }
    }

    private void seekToDelivered(TopicPartition partition) {
        int epoch = epochs.getOrDefault(partition, -1);
        client.seek(
                partition,
                new OffsetAndMetadata(
                        Objects.requireNonNull(delivered.get(partition)),
                        epoch < 0 ? Optional.empty() : Optional.of(epoch),
                        ""));
    }

    /** Zero while the topic does not exist. */
    private Uuid topicId() {
        return metadata.topicIds().getOrDefault(topic, Uuid.ZERO_UUID);
    }

    private boolean isRecreated() {
        Uuid current = topicId();
        return topicIds.values().stream().anyMatch(known -> differ(known, current));
    }

    private static boolean differ(Uuid known, Uuid current) {
        return !known.equals(current) && !known.equals(Uuid.ZERO_UUID) && !current.equals(Uuid.ZERO_UUID);
    }

    private void requireUnbounded() throws IOException {
        if (bounded) {
            throw new IOException("the topic " + topic + " was recreated while the query read it; run the query again");
        }
    }

    /** Ties each partition to the current topic, and returns whether that has changed anything. */
    private boolean identify(Jumps jumps) throws IOException {
        Set<TopicPartition> assigned = client.assignment();
        if (!assigned.isEmpty() && topicId().equals(Uuid.ZERO_UUID)) {
            // Waits for the metadata.
            var unused = client.beginningOffsets(List.of(new TopicPartition(topic, 0)));
        }
        Uuid current = topicId();
        boolean changed = false;
        for (TopicPartition partition : assigned) {
            Uuid known = topicIds.getOrDefault(partition, Uuid.ZERO_UUID);
            if (differ(known, current)) {
                requireUnbounded();
                if (metadata.fetch().partition(partition) == null) {
                    throw new IOException("the topic " + topic + " was recreated without partition "
                            + partition.partition() + "; add partitions to it, or create the query again");
                }
                client.seek(partition, 0);
                topicIds.put(partition, current);
                jumps.add(
                        partition,
                        0,
                        "the topic was recreated; the query missed any records that it had not read from the old one,"
                                + " and reads the new one from its start");
                changed = true;
            } else if (known.equals(Uuid.ZERO_UUID) && !current.equals(Uuid.ZERO_UUID)) {
                long position = client.position(partition);
                topicIds.put(partition, current);
                jumps.add(partition, position, null);
                changed = true;
            }
        }
        return changed;
    }

    private RecordsWithSplitIds<ConsumerRecord<byte[], byte[]>> skip(OffsetOutOfRangeException missing) {
        Jumps jumps = new Jumps();
        Map<TopicPartition, Long> starts;
        Map<TopicPartition, Long> ends;
        try {
            starts = client.beginningOffsets(missing.partitions());
            ends = client.endOffsets(missing.partitions());
        } catch (WakeupException otherWork) {
            // The next fetch fails in the same way.
            return jumps.build();
        }
        Map<TopicPartition, OffsetAndMetadata> divergent =
                missing instanceof LogTruncationException truncation ? truncation.divergentOffsets() : Map.of();
        missing.offsetOutOfRangePartitions().forEach((partition, wanted) -> {
            OffsetAndMetadata fork = divergent.get(partition);
            long start = starts.getOrDefault(partition, 0L);
            // The query has already counted what remains of a truncated log.
            long nearest = unidentified.remove(partition, wanted)
                    ? start
                    : Math.max(start, Math.min(wanted, ends.getOrDefault(partition, 0L)));
            long next = fork == null ? nearest : fork.offset();
            client.seek(partition, next);
            jumps.add(
                    partition,
                    next,
                    wanted < next
                            ? "offsets " + wanted + " to " + (next - 1)
                                    + " were deleted before the query read them; check the topic's retention"
                            : "the topic was recreated or truncated, so the query went back from offset " + wanted
                                    + " to " + next);
        });
        return jumps.build();
    }

    private final class Jumps extends RecordsBySplits.Builder<ConsumerRecord<byte[], byte[]>> {
        void add(TopicPartition partition, long next, @Nullable String gap) {
            Optional<?> known = (Optional<?>) Internals.get(subscriptions.position(partition), "offsetEpoch");
            int epoch = known.map(Integer.class::cast).orElse(-1);
            delivered.put(partition, next);
            epochs.put(partition, epoch);
            add(
                    KafkaPartitionSplit.toSplitId(partition),
                    new Jump(
                            partition,
                            next,
                            epoch,
                            clusterHash(),
                            topicIds.getOrDefault(partition, Uuid.ZERO_UUID),
                            gap));
        }
    }

    private static final class Both<T> implements RecordsWithSplitIds<T> {
        private final RecordsWithSplitIds<T> first;
        private final RecordsWithSplitIds<T> second;
        private boolean inSecond;

        Both(RecordsWithSplitIds<T> first, RecordsWithSplitIds<T> second) {
            this.first = first;
            this.second = second;
        }

        @Override
        public @Nullable String nextSplit() {
            String split = inSecond ? null : first.nextSplit();
            inSecond = split == null;
            return inSecond ? second.nextSplit() : split;
        }

        @Override
        public @Nullable T nextRecordFromSplit() {
            return (inSecond ? second : first).nextRecordFromSplit();
        }

        @Override
        public Set<String> finishedSplits() {
            return first.finishedSplits();
        }
    }
}
