package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.dataplane.api.CheckedProduce;
import io.lograft.dataplane.index.IdWindow;
import io.lograft.dataplane.index.KeyIndex;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.batch.Compression;
import io.lograft.proto.batch.MessageIds;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCompressor;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.v1.AppendVerdict;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One batch with message IDs and conditions, from its arrival to its append. It first gathers what it needs to know. It then decides and
 * appends within one task of the loop, so nothing comes in between. Every answer, also a refusal, waits until what it rests on is committed.
 */
@NullMarked
final class CheckedAppend extends IndexTasks.Task {
    /** The leader's appends. */
    interface Leader {
        int epoch();

        /** An append shows by its commit that the leader still leads, but a refusal alone does not. */
        boolean mayBeReplaced();

        void append(PendingProduce produce, Function<ByteBuffer, AppendResult> write);

        /** Answers with a refusal at once, and otherwise when the result's end offset is committed. */
        void conclude(PendingProduce produce, AppendResult result);
    }

    private final Leader leader;
    private final PendingProduce produce;
    private final CheckedProduce checked;
    private final ReplicaLog log;
    private @Nullable AppendDecision decision;
    private @Nullable LastOffsets lastOffsets;

    CheckedAppend(IndexTasks tasks, Leader leader, PendingProduce produce, CheckedProduce checked) {
        super(tasks, produce.deadlineMs());
        this.leader = leader;
        this.produce = produce;
        this.checked = checked;
        this.log = tasks.log;
    }

    @Override
    void step() {
        if (!isWanted()) {
            return;
        }
        IdWindow ids = tasks.indexes.ids();
        if (!ids.catchUp()) {
            await(ids::delay);
            return;
        }
        if (decision == null) {
            decision = new AppendDecision(RecordBatch.of(produce.batch()), checked.checks(), ids.reader());
        }
        if (decision.keys().isEmpty() || knowsLastOffsets(decision.keys())) {
            decide(decision, key -> Objects.requireNonNull(lastOffsets).of(key).orElseThrow());
        }
    }

    /** Refuses only the units whose keys are still unknown, so that the other callers in the batch are not held up. */
    @Override
    void onSlow(String why) {
        LastOffsets searches = lastOffsets;
        KeyIndex index = tasks.indexes.keys();
        if (decision == null || !tasks.indexes.ids().catchUp() || (searches != null && searches.hasAdvanced())) {
            return;
        }
        LastOffsets known = searches != null && searches.index == index && searches.index.catchUp(log.endOffset())
                ? searches
                : null;
        LastOffsets.Last unknown = new LastOffsets.Last(-1, new LograftException(ErrorCode.THROTTLED, why + "; retry"));
        decide(decision, key -> known == null ? unknown : known.of(key).orElse(unknown));
    }

    private boolean knowsLastOffsets(Set<ByteBuffer> keys) {
        KeyIndex index = tasks.indexes.keys();
        if (index == null || (lastOffsets != null && lastOffsets.index != index)) {
            lacksKeyIndex();
            return false;
        }
        if (!index.catchUp(log.endOffset())) {
            await(index::delay);
            return false;
        }
        if (lastOffsets == null) {
            lastOffsets = new LastOffsets(index, this, keys);
        }
        return lastOffsets.search() && isWanted();
    }

    private void decide(AppendDecision decided, Function<ByteBuffer, LastOffsets.Last> lastOfKey) {
        IdWindow ids = tasks.indexes.ids();
        long endOffset = log.endOffset();
        AppendVerdict verdict = decided.decide(endOffset, ids, lastOfKey, checked.partitionCount());
        BitSet kept = decided.kept();
        if (!kept.isEmpty() && !ids.reserve(kept.cardinality())) {
            retryLater(ids.full());
            return;
        }
        if (kept.isEmpty() && verdict.getRefusalsCount() > 0 && leader.mayBeReplaced()) {
            fail(
                    ErrorCode.NOT_LEADER,
                    "this leader has lost the controller, and another may have later records; retry");
            return;
        }
        end();
        checked.onVerdict(verdict);
        if (kept.isEmpty()) {
            leader.conclude(produce, AppendResult.appended(endOffset, endOffset));
            return;
        }
        ByteBuffer bytes = kept.cardinality() == verdict.getOffsetsCount() ? produce.batch() : only(kept);
        RecordBatch batch = RecordBatch.of(bytes);
        MessageIds.stamp(batch, tasks.loop.clock().wallMs());
        long second = MessageIds.appendedSecond(batch);
        leader.append(new PendingProduce(produce.acks(), produce.deadlineMs(), bytes, produce.reply()), stamped -> {
            AppendResult result = log.appendAsLeader(stamped, leader.epoch());
            if (result.error() == ErrorCode.NONE) {
                decided.forEachKept((id, holder) -> ids.add(id, holder, second));
            }
            return result;
        });
    }

    /** A new batch with these of the records, so that the others take no offsets. */
    private ByteBuffer only(BitSet kept) {
        RecordBatch all = RecordBatch.of(produce.batch());
        BatchBuilder builder = new BatchBuilder(all.sizeInBytes(), Integer.MAX_VALUE);
        RecordCursor cursor = new RecordCursor().reset(all);
        for (int i = 0; cursor.next(); i++) {
            if (kept.get(i)) {
                builder.tryAppend(cursor.timestamp(), cursor.key(), cursor.value(), cursor.headers());
            }
        }
        if (all.compression() != Compression.NONE) {
            try (RecordCompressor compressor = RecordCompressor.of(all.compression())) {
                builder.compress(compressor);
            }
        }
        ByteBuffer bytes =
                builder.build(BatchLayout.NO_PRODUCER_ID, BatchLayout.NO_PRODUCER_EPOCH, BatchLayout.NO_SEQUENCE);
        if (all.isLogAppendTime()) {
            RecordBatch.of(bytes).setLogAppendTime(all.maxTimestamp());
        }
        return bytes;
    }

    @Override
    void end() {
        super.end();
        if (lastOffsets != null) {
            lastOffsets.close();
        }
    }

    @Override
    void onFailed(ErrorCode code, String message) {
        leader.conclude(produce, AppendResult.refused(code, message));
    }
}
