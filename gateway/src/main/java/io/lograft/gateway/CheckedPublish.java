package io.lograft.gateway;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.Murmur2;
import io.lograft.client.core.TopicView;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.IndexConfigs;
import io.lograft.metadata.op.TopicSettings;
import io.lograft.proto.batch.MessageIds;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.metadata.v1.PartitionGrowth;
import io.lograft.proto.v1.AppendCondition;
import io.lograft.proto.v1.PublishRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Publishes the records of one request in which some have a message ID or a condition. Owned by its caller's loop. */
@NullMarked
final class CheckedPublish implements CheckedUnit.Outcome {
    /** A node that has not heard of new partitions yet may still use the earlier count for this long. */
    private static final long GROWTH_SLACK_MS = 60_000;

    private final LoopGateway here;
    private final TopicView topic;
    private final Statuses statuses;
    private final long deadlineMs;

    /** The records that are still to be sent, by partition. */
    private final Map<Integer, List<CheckedUnit.Entry>> pending = new TreeMap<>();

    /** The places in the request of the pending records that are decided nevertheless. */
    private final BitSet decided = new BitSet();

    CheckedPublish(LoopGateway here, TopicView topic, Statuses statuses, long deadlineMs) {
        this.here = here;
        this.topic = topic;
        this.statuses = statuses;
        this.deadlineMs = deadlineMs;
    }

    static boolean isNeeded(List<PublishRecord> records) {
        return records.stream().anyMatch(record -> !record.getMessageId().isEmpty() || hasCondition(record));
    }

    /** The error for such records in a request of another kind. */
    static String notWith(String what) {
        return "message_id, expected_end_offset and expected_key_offset cannot be combined with " + what
                + "; a request whose records have message IDs can be repeated without that";
    }

    private static boolean hasCondition(PublishRecord record) {
        return record.hasExpectedEndOffset() || record.hasExpectedKeyOffset();
    }

    /** Completes, usually at once, when {@link #send} may be called. */
    CompletableFuture<Void> prepare(List<PublishRecord> records, NodeMetadata metadata) {
        return metadata.read(here.loop(), image -> earlierCounts(records, image))
                .thenCompose(counts -> {
                    Map<Integer, List<CheckedUnit.Entry>> earlier = place(records, counts);
                    return earlier.isEmpty() ? LoopFutures.done() : new Search().run(earlier);
                });
    }

    void send() {
        pending.forEach((partition, all) -> {
            List<CheckedUnit.Entry> entries = decided.isEmpty() ? all : undecided(all);
            if (entries.isEmpty()) {
                return;
            }
            CheckedUnit unit = new CheckedUnit(topic, partition, entries, deadlineMs, false, this);
            if (unit.records.sizeInBytes() <= RecordRules.batchBytesMax(topic)) {
                here.checked().send(unit);
            } else {
                unit.fail(new LograftException(
                        ErrorCode.BATCH_TOO_LARGE,
                        "the request's records for partition " + partition + " take " + unit.records.sizeInBytes()
                                + " bytes, and with message IDs or conditions they must fit max.message.bytes="
                                + RecordRules.batchBytesMax(topic) + " together; send them in several requests"));
            }
        });
        pending.clear();
    }

    /** The condition of a repeat that was found in another partition still guards the records that have none. */
    private List<CheckedUnit.Entry> undecided(List<CheckedUnit.Entry> all) {
        AppendCondition guard = all.stream()
                .filter(entry -> decided.get(entry.index()))
                .map(CheckedUnit.Entry::condition)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        return all.stream()
                .filter(entry -> !decided.get(entry.index()))
                .map(entry -> entry.condition() != null
                        ? entry
                        : new CheckedUnit.Entry(entry.index(), entry.record(), entry.ownId(), guard))
                .toList();
    }

    /** The partition counts by which IDs that are still in the window may have been placed. Throws if the request cannot be served. */
    private List<Integer> earlierCounts(List<PublishRecord> records, ClusterImage image) {
        if (image.level().number() < FeatureLevel.CHECKED_APPENDS) {
            throw new LograftException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "message IDs and conditions need feature level " + FeatureLevel.CHECKED_APPENDS
                            + ", and the cluster is at " + image.level().number()
                            + "; once all nodes are upgraded, run: lograft feature upgrade");
        }
        TopicImage known = NodeMetadata.topic(image, topic);
        if (records.stream().anyMatch(PublishRecord::hasExpectedKeyOffset)) {
            NodeMetadata.requireKeyIndex(known, "expected_key_offset");
        }
        long sinceMs = here.loop().clock().wallMs() - IndexConfigs.windowMs(known.configs()) - GROWTH_SLACK_MS;
        return known.growths().stream()
                .filter(growth -> growth.getAtMs() >= sinceMs)
                .map(PartitionGrowth::getPreviousCount)
                .toList();
    }

    /** Fills {@link #pending}, and returns by partition the records that an earlier count placed elsewhere. */
    private Map<Integer, List<CheckedUnit.Entry>> place(List<PublishRecord> records, List<Integer> earlierCounts) {
        long nowMs = here.loop().clock().wallMs();
        TopicSettings settings = TopicSettings.of(topic.configs());
        int count = topic.partitions().size();
        int anywhere = here.rng().nextInt(count);
        Map<Integer, LograftException> refused = new HashMap<>();
        Map<Integer, List<CheckedUnit.Entry>> earlier = new TreeMap<>();
        for (int i = 0; i < records.size(); i++) {
            PublishRecord record = records.get(i);
            boolean ownId = !record.getMessageId().isEmpty();
            byte[] id = ownId
                    ? record.getMessageIdBytes().toByteArray()
                    : MessageIds.random(here.rng()).getBytes(StandardCharsets.US_ASCII);
            OutgoingRecord outgoing = OutgoingRecord.of(record, nowMs);
            outgoing.headers().add(new RecordHeader(MessageIds.HEADER, id));
            byte[] placing = record.hasPartition() ? null : record.hasKey() ? outgoing.key() : ownId ? id : null;
            int partition = record.hasPartition()
                    ? record.getPartition()
                    : placing == null ? anywhere : Murmur2.partition(placing, count);
            CheckedUnit.Entry entry = new CheckedUnit.Entry(i, outgoing, ownId, condition(record));
            LograftException problem = problem(record, outgoing, settings, nowMs);
            statuses.chosen(i, partition >= 0 && partition < count ? partition : -1);
            if (problem != null) {
                statuses.failed(i, problem);
                refused.putIfAbsent(partition, CheckedUnit.because(i, problem));
                continue;
            }
            pending.computeIfAbsent(partition, absent -> new ArrayList<>()).add(entry);
            if (ownId && placing != null && !earlierCounts.isEmpty()) {
                earlierCounts.stream()
                        .map(before -> Murmur2.partition(placing, before))
                        .filter(before -> before != partition)
                        .distinct()
                        .forEach(before -> earlier.computeIfAbsent(before, absent -> new ArrayList<>())
                                .add(entry));
            }
        }
        refused.forEach(this::failPartition);
        return earlier;
    }

    private void failPartition(int partition, LograftException why) {
        for (CheckedUnit.Entry entry :
                Objects.requireNonNullElse(pending.remove(partition), List.<CheckedUnit.Entry>of())) {
            if (!decided.get(entry.index())) {
                decided.set(entry.index());
                statuses.failed(entry.index(), why);
            }
        }
    }

    private @Nullable LograftException problem(
            PublishRecord record, OutgoingRecord outgoing, TopicSettings settings, long nowMs) {
        String malformed = malformed(record);
        if (malformed != null) {
            return new LograftException(ErrorCode.INVALID_REQUEST, malformed);
        }
        LograftException problem = RecordRules.problem(record, outgoing, topic);
        return problem != null ? problem : RecordRules.topicRuleProblem(outgoing, settings, nowMs);
    }

    private @Nullable String malformed(PublishRecord record) {
        int idBytes = record.getMessageIdBytes().size();
        if (idBytes > MessageIds.BYTES_MAX) {
            return "the record's message_id has " + idBytes + " bytes; allowed: at most " + MessageIds.BYTES_MAX;
        }
        if (record.getExpectedEndOffset() < 0) {
            return "the record's expected_end_offset is " + record.getExpectedEndOffset() + "; it must be 0 or more";
        }
        if (record.getExpectedKeyOffset() < -1) {
            return "the record's expected_key_offset is " + record.getExpectedKeyOffset()
                    + "; it must be an offset, or -1 for a new key";
        }
        if (record.hasExpectedKeyOffset() && !record.hasKey()) {
            return "the record has expected_key_offset and no key; give it one";
        }
        return record.hasExpectedEndOffset()
                        && !record.hasKey()
                        && !record.hasPartition()
                        && topic.partitions().size() > 1
                ? "the record has expected_end_offset, but no key or partition that says which of the "
                        + topic.partitions().size() + " partitions is meant; set one of them"
                : null;
    }

    private static @Nullable AppendCondition condition(PublishRecord record) {
        if (!hasCondition(record)) {
            return null;
        }
        AppendCondition.Builder condition = AppendCondition.newBuilder();
        if (record.hasExpectedEndOffset()) {
            condition.setExpectedEndOffset(record.getExpectedEndOffset());
        }
        if (record.hasExpectedKeyOffset()) {
            condition.setExpectedKeyOffset(record.getExpectedKeyOffset());
        }
        return condition.build();
    }

    @Override
    public void onOffset(CheckedUnit.Entry entry, int partition, long offset, boolean duplicate) {
        if (duplicate) {
            statuses.duplicate(entry.index());
        }
        statuses.written(entry.index(), partition, offset);
    }

    @Override
    public void onFailed(CheckedUnit.Entry entry, LograftException why, OptionalLong actualOffset) {
        actualOffset.ifPresent(offset -> statuses.conflicted(entry.index(), offset));
        statuses.failed(entry.index(), why);
    }

    /** Looks for the request's IDs in the partitions where they belonged before partitions were added. */
    private final class Search implements CheckedUnit.Outcome {
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private final Map<Integer, LograftException> refused = new TreeMap<>();
        private int open;

        CompletableFuture<Void> run(Map<Integer, List<CheckedUnit.Entry>> earlier) {
            open = earlier.values().stream().mapToInt(List::size).sum();
            earlier.forEach((partition, entries) -> entries.forEach(entry -> here.checked()
                    .send(new CheckedUnit(
                            topic,
                            partition,
                            List.of(new CheckedUnit.Entry(entry.index(), entry.record(), true, null)),
                            deadlineMs,
                            true,
                            this))));
            return done;
        }

        @Override
        public void onOffset(CheckedUnit.Entry entry, int partition, long offset, boolean duplicate) {
            if (duplicate && !decided.get(entry.index())) {
                decided.set(entry.index());
                CheckedPublish.this.onOffset(entry, partition, offset, true);
            }
            answered();
        }

        @Override
        public void onFailed(CheckedUnit.Entry entry, LograftException why, OptionalLong actualOffset) {
            refused.putIfAbsent(statuses.partitionOf(entry.index()), why);
            answered();
        }

        private void answered() {
            if (--open == 0) {
                refused.forEach(CheckedPublish.this::failPartition);
                done.complete(null);
            }
        }
    }
}
