package io.lograft.dataplane.replica;

import io.lograft.base.ErrorCode;
import io.lograft.base.Timer;
import io.lograft.dataplane.log.AppendResult;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.RecordBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds the Kafka batches of an evicted producer until its state has been read back from disk. Kafka's producers answer a refusal by
 * sending the batch again under a new epoch, which could duplicate it. Only that producer waits. Owned by the partition's loop.
 */
@NullMarked
final class EvictionGate {
    /** What a running lookup is charged. */
    static final int LOOKUP_BYTES = 64 << 10;

    /** A batch that waits, and what takes it afterwards. */
    private record Held(PendingProduce produce, Consumer<PendingProduce> next) {}

    private final ReplicaContext context;
    private final ReplicaLog log;
    private final BiConsumer<PendingProduce, AppendResult> answer;
    private final Map<Long, Lookup> lookups = new LinkedHashMap<>();

    /** A batch that is not passed on goes to {@code answer}, with its refusal. */
    EvictionGate(ReplicaContext context, ReplicaLog log, BiConsumer<PendingProduce, AppendResult> answer) {
        this.context = context;
        this.log = log;
        this.answer = answer;
    }

    boolean isEmpty() {
        return lookups.isEmpty() || lookups.values().stream().allMatch(lookup -> lookup.waiting.isEmpty());
    }

    /** Ends the lookups, and removes the batches that wait. */
    List<PendingProduce> drain() {
        return List.copyOf(lookups.values()).stream()
                .flatMap(lookup -> lookup.end().stream())
                .map(Held::produce)
                .toList();
    }

    /** Passes the batch to {@code next} once the log's producer state can tell whether it is a retry. */
    void admit(PendingProduce produce, Consumer<PendingProduce> next) {
        RecordBatch batch = RecordBatch.of(produce.batch());
        long producerId = batch.producerId();
        Lookup running = lookups.isEmpty() ? null : lookups.get(producerId);
        if (running != null) {
            running.hold(new Held(produce, next));
        } else if (!batch.isSearchable() || !log.producers().needsRestore(batch)) {
            next.accept(produce);
        } else if (context.admissionBudget().tryTake(LOOKUP_BYTES)) {
            Lookup lookup = new Lookup(producerId);
            lookups.put(producerId, lookup);
            lookup.hold(new Held(produce, next));
            log.restoreProducer(producerId, lookup);
        } else {
            answer.accept(produce, refusal(producerId, ErrorCode.THROTTLED, "too many lookups are running"));
        }
    }

    private static AppendResult refusal(long producerId, ErrorCode code, String why) {
        return AppendResult.refused(
                code,
                "the state of producer " + producerId + " was evicted, and has not been read back (" + why
                        + "); retry, and consider raising producer.state.bytes.max");
    }

    private final class Lookup implements ReplicaLog.RestoreCallback {
        private final long producerId;
        private final List<Held> waiting = new ArrayList<>(2);
        private @Nullable Timer timer;
        private long deadlineMs;
        private boolean ended;

        Lookup(long producerId) {
            this.producerId = producerId;
        }

        void hold(Held held) {
            waiting.add(held);
            if (waiting.size() == 1 || held.produce().deadlineMs() < deadlineMs) {
                cancelTimer();
                deadlineMs = held.produce().deadlineMs();
                timer = context.loop().schedule(Math.max(0, deadlineMs - context.nowMs()), this::onDeadline);
            }
        }

        private void cancelTimer() {
            if (timer != null) {
                timer.cancel();
            }
        }

        /** All batches are refused together, so that their retries arrive in order. The lookup continues for them. */
        private void onDeadline() {
            refuse(takeWaiting(), ErrorCode.TIMED_OUT, "the request's timeout passed");
        }

        @Override
        public boolean isWanted() {
            return !ended;
        }

        @Override
        public void onRestored() {
            end().forEach(held -> admit(held.produce(), held.next()));
        }

        @Override
        public void onFailed(String why) {
            refuse(end(), ErrorCode.THROTTLED, why);
        }

        private void refuse(List<Held> batches, ErrorCode code, String why) {
            AppendResult refusal = refusal(producerId, code, why);
            batches.forEach(held -> answer.accept(held.produce(), refusal));
        }

        private List<Held> takeWaiting() {
            List<Held> taken = new ArrayList<>(waiting);
            waiting.clear();
            return taken;
        }

        /** Returns the batches that waited; none when repeated. */
        List<Held> end() {
            if (ended) {
                return List.of();
            }
            ended = true;
            cancelTimer();
            lookups.remove(producerId);
            context.admissionBudget().release(LOOKUP_BYTES);
            return takeWaiting();
        }
    }
}
