package io.lograft.gateway;

import io.lograft.base.LograftException;
import io.lograft.client.core.Failures;
import io.lograft.client.core.TopicView;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.v1.AppendChecks;
import io.lograft.proto.v1.AppendCondition;
import io.lograft.proto.v1.AppendRefusal;
import io.lograft.proto.v1.AppendVerdict;
import java.util.BitSet;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A request's records for one partition, each with a message ID. They are written together or not at all. Owned by its loop. */
@NullMarked
final class CheckedUnit {
    /**
     * One record.
     *
     * @param index its place in the request
     * @param ownId false if the gateway has made up its ID, only to retry it safely
     */
    record Entry(
            int index,
            OutgoingRecord record,
            boolean ownId,
            @Nullable AppendCondition condition) {}

    /** Takes the place of each record once the batch has it, because a request is charged for one copy. */
    private static final OutgoingRecord WRITTEN = new OutgoingRecord(-1, -1, new byte[0], new byte[0], List.of());

    final TopicView topic;
    final int partition;
    final long deadlineMs;
    final boolean onlyDuplicates;
    final List<Entry> entries;
    final BatchBuilder records;
    private final Outcome outcome;

    /** Gets the result of each record once. */
    interface Outcome {
        /** The offset is -1 if a search for duplicates has found none. */
        void onOffset(Entry entry, int partition, long offset, boolean duplicate);

        void onFailed(Entry entry, LograftException why, OptionalLong actualOffset);
    }

    CheckedUnit(
            TopicView topic,
            int partition,
            List<Entry> entries,
            long deadlineMs,
            boolean onlyDuplicates,
            Outcome outcome) {
        this.topic = topic;
        this.partition = partition;
        this.entries = entries.stream()
                .map(entry -> new Entry(entry.index(), WRITTEN, entry.ownId(), entry.condition()))
                .toList();
        this.deadlineMs = deadlineMs;
        this.onlyDuplicates = onlyDuplicates;
        this.outcome = outcome;
        long bytes = BatchLayout.RECORDS;
        for (Entry entry : entries) {
            OutgoingRecord record = entry.record();
            bytes += BatchBuilder.upperBoundBytes(record.key(), record.value(), record.headers()) - BatchLayout.RECORDS;
        }
        this.records = new BatchBuilder((int) bytes, Integer.MAX_VALUE);
        for (Entry entry : entries) {
            OutgoingRecord record = entry.record();
            records.tryAppend(record.timestampMs(), record.key(), record.value(), record.headers());
        }
    }

    /** Adds itself to the checks of a batch in which it begins at this record. */
    void addTo(AppendChecks.Builder checks, int first) {
        checks.addUnitRecords(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            AppendCondition condition = entries.get(i).condition();
            if (condition != null) {
                checks.addConditions(condition.toBuilder().setRecord(first + i));
            }
        }
    }

    void decided(AppendVerdict verdict, BitSet duplicates, @Nullable AppendRefusal refusal, int first) {
        int cause = refusal == null ? -1 : refusal.getRecord() - first;
        // The condition of a repeat guards the new records, which then report its failure as their own.
        boolean causeIsStored = refusal != null && verdict.getOffsets(refusal.getRecord()) >= 0;
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            long offset = verdict.getOffsets(first + i);
            if (offset >= 0 || refusal == null) {
                outcome.onOffset(entry, partition, offset, entry.ownId() && duplicates.get(first + i));
            } else if (i == cause || causeIsStored) {
                outcome.onFailed(
                        entry,
                        Failures.of(refusal.getError()),
                        refusal.hasActualOffset() ? OptionalLong.of(refusal.getActualOffset()) : OptionalLong.empty());
            } else {
                outcome.onFailed(
                        entry,
                        because(entries.get(cause).index(), Failures.of(refusal.getError())),
                        OptionalLong.empty());
            }
        }
    }

    void fail(LograftException why) {
        entries.forEach(entry -> outcome.onFailed(entry, why, OptionalLong.empty()));
    }

    /** The error of a record that fails with another one. */
    static LograftException because(int index, LograftException cause) {
        return new LograftException(
                cause.code(),
                "the record was not written, because record " + index + " of the request was refused: "
                        + cause.getMessage());
    }
}
