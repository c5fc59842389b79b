package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.dataplane.index.IdWindow;
import io.lograft.dataplane.index.MessageId;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.v1.AppendChecks;
import io.lograft.proto.v1.AppendCondition;
import io.lograft.proto.v1.AppendRefusal;
import io.lograft.proto.v1.AppendVerdict;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides which records of a checked batch are appended. It changes nothing. Used once, on the partition's loop. */
@NullMarked
final class AppendDecision {
    private final AppendChecks checks;
    private final MessageId[] ids;
    private final int[] checksums;
    private final @Nullable AppendCondition[] conditions;

    /** Of each record, if any has a condition on its key. */
    private final @Nullable ByteBuffer[] keys;

    private final Set<ByteBuffer> conditionKeys = new LinkedHashSet<>();
    private final AppendVerdict.Builder verdict = AppendVerdict.newBuilder();
    private final BitSet kept = new BitSet();

    /** What the units that are accepted so far will add to the log. */
    private final Map<MessageId, MessageId.Holder> newIds;

    private final Map<ByteBuffer, Long> newKeys = new HashMap<>();
    private long endOffset;

    AppendDecision(RecordBatch batch, AppendChecks checks, MessageId.Reader reader) {
        int count = batch.recordCount();
        this.checks = checks;
        this.ids = new MessageId[count];
        this.checksums = new int[count];
        this.conditions = new AppendCondition[count];
        this.keys = new ByteBuffer[count];
        this.newIds = new HashMap<>(2 * count);
        checks.getConditionsList().forEach(condition -> conditions[condition.getRecord()] = condition);
        boolean needsKeys = checks.getConditionsList().stream().anyMatch(AppendCondition::hasExpectedKeyOffset);
        RecordCursor cursor = new RecordCursor().reset(batch);
        for (int i = 0; cursor.next(); i++) {
            ids[i] = reader.id(cursor);
            checksums[i] = reader.checksum(cursor);
            if (needsKeys && cursor.keyLength() >= 0) {
                ByteBuffer key = ByteBuffer.wrap(cursor.key());
                AppendCondition condition = conditions[i];
                keys[i] = key;
                if (condition != null && condition.hasExpectedKeyOffset()) {
                    conditionKeys.add(key);
                }
            }
        }
    }

    /** The keys whose last offsets {@link #decide} needs. */
    Set<ByteBuffer> keys() {
        return conditionKeys;
    }

    AppendVerdict decide(
            long logEndOffset,
            IdWindow window,
            Function<ByteBuffer, LastOffsets.Last> lastOffsets,
            int partitionCount) {
        endOffset = logEndOffset;
        int first = 0;
        for (int count : checks.getUnitRecordsList()) {
            new Unit(first, first + count).decide(window, lastOffsets, partitionCount);
            first += count;
        }
        return verdict.build();
    }

    /** The records to append. */
    BitSet kept() {
        return kept;
    }

    void forEachKept(BiConsumer<MessageId, MessageId.Holder> action) {
        kept.stream().forEach(i -> action.accept(ids[i], new MessageId.Holder(verdict.getOffsets(i), checksums[i])));
    }

    private static AppendRefusal.Builder refusal(int record, ErrorCode code, String message) {
        return AppendRefusal.newBuilder()
                .setRecord(record)
                .setError(TransactionResponses.refused(code, message).getError());
    }

    /** The records of one request. */
    private final class Unit {
        private final int first;
        private final int end;
        private long nextOffset = endOffset;
        private AppendRefusal.@Nullable Builder refusal;

        Unit(int first, int end) {
            this.first = first;
            this.end = end;
        }

        void decide(IdWindow window, Function<ByteBuffer, LastOffsets.Last> lastOffsets, int partitionCount) {
            for (int i = first; i < end; i++) {
                place(i, window);
            }
            if (refusal == null && nextOffset > endOffset) {
                refusal = partitionCount == checks.getPartitionCount()
                        ? failedCondition(lastOffsets)
                        : refusal(
                                kept.nextSetBit(first),
                                ErrorCode.NOT_READY,
                                "the record was placed among " + checks.getPartitionCount()
                                        + " partitions, and the leader knows " + partitionCount
                                        + "; it was not written, repeat the request");
            }
            if (refusal != null) {
                verdict.addRefusals(refusal);
            }
            boolean written = refusal == null && !checks.getOnlyDuplicates();
            for (int i = first; i < end; i++) {
                conclude(i, written);
            }
            endOffset = written ? nextOffset : endOffset;
        }

        /** Gives the record the offset of its ID, or the next one. */
        private void place(int i, IdWindow window) {
            MessageId.Holder holder = newIds.get(ids[i]);
            holder = holder != null ? holder : window.find(ids[i]);
            if (holder == null) {
                holder = new MessageId.Holder(nextOffset++, checksums[i]);
                newIds.put(ids[i], holder);
                kept.set(i);
            }
            boolean same = holder.checksum() == checksums[i];
            verdict.addOffsets(same ? holder.offset() : -1);
            if (!same && refusal == null) {
                refusal = refusal(
                        i,
                        ErrorCode.MESSAGE_ID_REUSED,
                        "the message_id belongs to "
                                + (holder.offset() < endOffset
                                        ? "the record at offset " + holder.offset()
                                        : "an earlier record of the request")
                                + ", which has another key or value, so this record was not written; give each message its own ID");
            }
        }

        /** A duplicate has met its conditions already. But they also guard the unit's new records that have none of their own. */
        private AppendRefusal.@Nullable Builder failedCondition(Function<ByteBuffer, LastOffsets.Last> lastOffsets) {
            boolean guardsOthers = IntStream.range(first, end).anyMatch(i -> kept.get(i) && conditions[i] == null);
            for (int i = first; i < end; i++) {
                AppendCondition condition = conditions[i];
                AppendRefusal.Builder failed =
                        condition != null && (kept.get(i) || guardsOthers) ? check(i, condition, lastOffsets) : null;
                if (failed != null) {
                    return failed;
                }
            }
            return null;
        }

        private AppendRefusal.@Nullable Builder check(
                int i, AppendCondition condition, Function<ByteBuffer, LastOffsets.Last> lastOffsets) {
            if (condition.hasExpectedEndOffset() && condition.getExpectedEndOffset() != endOffset) {
                return conflict(
                        i,
                        "expected_end_offset is " + condition.getExpectedEndOffset() + ", and the partition ends at "
                                + endOffset,
                        endOffset);
            }
            if (!condition.hasExpectedKeyOffset()) {
                return null;
            }
            ByteBuffer key = keys[i];
            if (key == null) {
                return refusal(
                        i, ErrorCode.INVALID_REQUEST, "the record has expected_key_offset and no key; give it one");
            }
            LastOffsets.Last last = lastOffsets.apply(key);
            if (last.problem() != null && !newKeys.containsKey(key)) {
                return refusal(
                        i,
                        last.problem().code(),
                        "the record was not written: " + last.problem().getMessage());
            }
            long actual = newKeys.getOrDefault(key, last.offset());
            return actual == condition.getExpectedKeyOffset()
                    ? null
                    : conflict(
                            i,
                            "expected_key_offset is " + condition.getExpectedKeyOffset() + ", and the key"
                                    + (actual < 0 ? " has no record" : "'s last record is at offset " + actual),
                            actual);
        }

        private AppendRefusal.Builder conflict(int i, String what, long actual) {
            return refusal(
                            i,
                            ErrorCode.CONFLICT,
                            what + ", so the record was not written; read again, and decide again")
                    .setActualOffset(actual);
        }

        private void conclude(int i, boolean written) {
            long offset = verdict.getOffsets(i);
            ByteBuffer key = keys[i];
            if (!written && offset >= endOffset) {
                verdict.setOffsets(i, -1);
                newIds.remove(ids[i]);
                kept.clear(i);
            } else if (!kept.get(i) && offset >= 0) {
                verdict.addDuplicates(i);
            } else if (kept.get(i) && key != null) {
                newKeys.put(key, offset);
            }
        }
    }
}
