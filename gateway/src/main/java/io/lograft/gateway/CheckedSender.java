package io.lograft.gateway;

import io.lograft.base.Clock;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.SequencedBatches;
import io.lograft.metadata.op.IndexConfigs;
import io.lograft.metadata.op.SchemaConfigs;
import io.lograft.proto.batch.BatchBuilder;
import io.lograft.proto.batch.BatchLayout;
import io.lograft.proto.v1.AppendChecks;
import io.lograft.proto.v1.AppendRefusal;
import io.lograft.proto.v1.AppendVerdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Brings {@link CheckedUnit}s to their leaders. They have no sequence numbers, so one batch per partition is in flight, which keeps their
 * order through retries. The units that wait meanwhile share the next batch. Owned by its loop.
 */
@NullMarked
final class CheckedSender {
    private static final int MERGED_BYTES_MAX = 1 << 20;

    private final SequencedBatches batches;
    private final Clock clock;

    /** A partition is here while it has a batch in flight. */
    private final Map<TopicIdPartition, ArrayDeque<CheckedUnit>> waiting = new HashMap<>();

    private final EventLoop loop;

    CheckedSender(SequencedBatches batches, EventLoop loop) {
        this.batches = batches;
        this.loop = loop;
        this.clock = loop.clock();
    }

    void send(CheckedUnit unit) {
        TopicIdPartition id = new TopicIdPartition(unit.topic.id(), unit.partition);
        boolean idle = !waiting.containsKey(id);
        waiting.computeIfAbsent(id, absent -> new ArrayDeque<>()).add(unit);
        if (idle) {
            // The other requests of this turn of the loop join the batch.
            loop.execute(() -> sendNext(id));
        }
    }

    private void sendNext(TopicIdPartition id) {
        ArrayDeque<CheckedUnit> line = Objects.requireNonNull(waiting.get(id));
        while (!line.isEmpty() && line.element().deadlineMs <= clock.monotonicMs()) {
            line.remove()
                    .fail(
                            new LograftException(
                                    ErrorCode.TIMED_OUT,
                                    "the record was not written, because it waited for earlier ones of its partition until the timeout; repeat the request"));
        }
        if (line.isEmpty()) {
            waiting.remove(id);
            return;
        }
        Batch batch = new Batch(id, line.remove());
        while (!line.isEmpty() && batch.takes(line.element())) {
            batch.add(line.remove());
        }
        batch.send();
    }

    private final class Batch implements SequencedBatches.Outcome {
        private final TopicIdPartition id;
        private final CheckedUnit first;
        private final List<CheckedUnit> units = new ArrayList<>();
        private final AppendChecks.Builder checks = AppendChecks.newBuilder();
        private final long leftMs;
        private final long bytesMax;
        private long bytes = BatchLayout.RECORDS;
        private int records;

        Batch(TopicIdPartition id, CheckedUnit first) {
            this.id = id;
            this.first = first;
            this.leftMs = first.deadlineMs - clock.monotonicMs();
            // The leader refuses a whole batch for one record that does not match its schema.
            this.bytesMax = SchemaConfigs.isValidated(first.topic.configs())
                    ? 0
                    : Math.min(MERGED_BYTES_MAX, RecordRules.batchBytesMax(first.topic));
            checks.setPartitionCount(first.topic.partitions().size()).setOnlyDuplicates(first.onlyDuplicates);
            add(first);
        }

        /** A unit that joins may time out with the first, and so up to a tenth early or late. */
        boolean takes(CheckedUnit unit) {
            return bytes + unit.records.bytesBehind(first.records, records) <= bytesMax
                    && records + unit.entries.size() <= GatewayLimits.RECORDS_MAX
                    && unit.onlyDuplicates == first.onlyDuplicates
                    && unit.topic.partitions().size()
                            == first.topic.partitions().size()
                    && Math.abs(unit.deadlineMs - first.deadlineMs) <= leftMs / 10;
        }

        void add(CheckedUnit unit) {
            bytes += unit.records.bytesBehind(first.records, records);
            unit.addTo(checks, records);
            records += unit.entries.size();
            units.add(unit);
        }

        /** A retry must arrive while the first attempt's IDs are still remembered. */
        void send() {
            BatchBuilder merged = first.records;
            if (units.size() > 1) {
                merged = new BatchBuilder((int) bytes, Integer.MAX_VALUE);
                units.stream().map(unit -> unit.records).forEach(merged::appendAll);
            }
            batches.send(
                    id,
                    new TopicPartition(first.topic.name(), id.partition()),
                    merged.build(BatchLayout.NO_PRODUCER_ID, BatchLayout.NO_PRODUCER_EPOCH, BatchLayout.NO_SEQUENCE),
                    Math.min(leftMs, IndexConfigs.windowMs(first.topic.configs()) / 2),
                    this);
        }

        @Override
        public Optional<AppendChecks> checks() {
            return Optional.of(checks.build());
        }

        @Override
        public void onVerdict(AppendVerdict verdict) {
            BitSet duplicates = new BitSet();
            verdict.getDuplicatesList().forEach(duplicates::set);
            ArrayDeque<AppendRefusal> refusals = new ArrayDeque<>(verdict.getRefusalsList());
            int start = 0;
            for (CheckedUnit unit : units) {
                int end = start + unit.entries.size();
                unit.decided(
                        verdict,
                        duplicates,
                        !refusals.isEmpty() && refusals.element().getRecord() < end ? refusals.remove() : null,
                        start);
                start = end;
            }
        }

        @Override
        public void onWritten(long baseOffset) {
            sendNext(id);
        }

        /** The next batch may fail at once too, so it is not sent from this stack. */
        @Override
        public void onFailed(LograftException why) {
            units.forEach(unit -> unit.fail(why));
            loop.execute(() -> sendNext(id));
        }
    }
}
