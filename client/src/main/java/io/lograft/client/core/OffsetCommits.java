package io.lograft.client.core;

import io.lograft.base.Backoff;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Rng;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.v1.CommitRequest;
import io.lograft.proto.v1.CommitResult;
import io.lograft.proto.v1.GroupOffset;
import io.lograft.proto.v1.OffsetError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A member's commits on their way to the coordinator. One request is under way at a time, and what is committed meanwhile
 * is gathered into the next: so whatever is lost and sent again, no commit can overtake a later one. Owned by the client's
 * loop.
 */
final class OffsetCommits {
    private static final int OFFSETS_MAX = 10_000;
    private static final int BYTES_MAX = 1 << 20;

    /** One caller's share of a request. */
    private record Share(Set<TopicIdPartition> partitions, CompletableFuture<Void> answer) {}

    private static final class Batch {
        private final long beganMs;
        private final Map<TopicIdPartition, GroupOffset> offsets = new LinkedHashMap<>();
        private final List<Share> shares = new ArrayList<>();
        private final List<Runnable> after = new ArrayList<>();
        private long correlationId;
        private long bytes;

        private Batch(long beganMs) {
            this.beganMs = beganMs;
        }

        /** What is sent, or waited for by others, stays as it is. */
        private boolean takes(int more) {
            return correlationId == 0 && after.isEmpty() && offsets.size() + more <= OFFSETS_MAX && bytes < BYTES_MAX;
        }
    }

    private final EventLoop loop;
    private final Backoff backoff;
    private final Rng rng;
    private final ClientCounters counters;
    private final ArrayDeque<Batch> queue = new ArrayDeque<>();
    private Consumer<CommitRequest> connection;
    private long correlations;
    private int failures;

    OffsetCommits(EventLoop loop, Backoff backoff, Rng rng, ClientCounters counters) {
        this.loop = loop;
        this.backoff = backoff;
        this.rng = rng;
        this.counters = counters;
    }

    /** Completes when all of the offsets are committed; fails if some are refused, though the others are committed. */
    CompletableFuture<Void> add(Collection<GroupOffset> offsets) {
        List<CompletableFuture<Void>> answers = new ArrayList<>();
        Batch into = null;
        Share share = null;
        for (GroupOffset offset : offsets) {
            if (into == null || !into.takes(1)) {
                into = lastOrNew();
                share = new Share(new HashSet<>(), new CompletableFuture<>());
                into.shares.add(share);
                answers.add(share.answer());
            }
            TopicIdPartition partition = id(offset.getTopicId().toByteArray(), offset.getPartition());
            into.offsets.put(partition, offset);
            into.bytes += offset.getSerializedSize();
            share.partitions().add(partition);
        }
        sendNext();
        return answers.size() == 1
                ? answers.get(0)
                : CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new));
    }

    /** Runs it when all that was committed until now is answered, one way or the other; at once if nothing is open. */
    void afterAll(Runnable action) {
        if (queue.isEmpty()) {
            action.run();
        } else {
            queue.getLast().after.add(action);
        }
    }

    /** There is a connection: what was not answered on the one before is sent again. */
    void begin(Consumer<CommitRequest> newConnection) {
        connection = newConnection;
        if (!queue.isEmpty()) {
            queue.getFirst().correlationId = 0;
        }
        sendNext();
    }

    void interrupt() {
        connection = null;
    }

    void onResult(CommitResult result) {
        Batch batch = queue.peekFirst();
        if (batch == null || batch.correlationId != result.getCorrelationId() || batch.correlationId == 0) {
            return;
        }
        ErrorCode code = Failures.code(result.getError());
        if (code.retriable()) {
            loop.schedule(backoff.delayMs(++failures, rng), () -> sendAgain(batch));
            return;
        }
        failures = 0;
        queue.removeFirst();
        if (code == ErrorCode.NONE) {
            counters.committed(loop.clock().monotonicMs() - batch.beganMs);
            answer(batch, result.getRefusedList());
        } else {
            counters.commitFailed();
            LograftException why = Failures.of(result.getError());
            batch.shares.forEach(share -> share.answer().completeExceptionally(why));
        }
        batch.after.forEach(Runnable::run);
        sendNext();
    }

    /** Nothing of this will be committed any more. */
    void failAll(LograftException why) {
        List<Batch> open = new ArrayList<>(queue);
        queue.clear();
        for (Batch batch : open) {
            counters.commitFailed();
            batch.shares.forEach(share -> share.answer().completeExceptionally(why));
            batch.after.forEach(Runnable::run);
        }
    }

    private Batch lastOrNew() {
        Batch last = queue.peekLast();
        if (last == null || !last.takes(1)) {
            last = new Batch(loop.clock().monotonicMs());
            queue.add(last);
        }
        return last;
    }

    private void sendAgain(Batch batch) {
        if (queue.peekFirst() == batch) {
            batch.correlationId = 0;
            sendNext();
        }
    }

    private void sendNext() {
        Batch next = queue.peekFirst();
        if (connection != null && next != null && next.correlationId == 0) {
            next.correlationId = ++correlations;
            connection.accept(CommitRequest.newBuilder()
                    .setCorrelationId(next.correlationId)
                    .addAllOffsets(next.offsets.values())
                    .build());
        }
    }

    private static void answer(Batch batch, List<OffsetError> refused) {
        Map<TopicIdPartition, OffsetError> errors = new LinkedHashMap<>();
        refused.forEach(error -> errors.put(id(error.getTopicId().toByteArray(), error.getPartition()), error));
        for (Share share : batch.shares) {
            List<OffsetError> own = errors.entrySet().stream()
                    .filter(error -> share.partitions().contains(error.getKey()))
                    .map(Map.Entry::getValue)
                    .toList();
            if (own.isEmpty()) {
                share.answer().complete(null);
            } else {
                share.answer()
                        .completeExceptionally(
                                GroupCalls.refusal(own, share.partitions().size()));
            }
        }
    }

    private static TopicIdPartition id(byte[] topicId, int partition) {
        return new TopicIdPartition(TopicId.fromBytes(topicId), partition);
    }
}
