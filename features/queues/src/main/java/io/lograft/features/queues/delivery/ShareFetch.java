package io.lograft.features.queues.delivery;

import io.lograft.base.ErrorCode;
import io.lograft.base.Timer;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.features.queues.window.Limit;
import io.lograft.features.queues.window.Taken;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * One fetch of a session. It takes records from one ready partition after the other, waits until that is stored, reserves memory and reads them.
 * Until then it holds no memory. Owned by the connection's loop.
 */
final class ShareFetch {
    private static final long GATHER_MS = 25;
    private static final long GATHER_MS_PER_PARTITION = 4;

    /** Records that were taken or checked this long ago need another lease, because their leader may have been replaced. */
    private static final long STALE_MS = 500;

    private enum State {
        GATHERING,
        TAKING,
        WAITING,
        STORING,
        READING,
        RECHECKING,
        DONE
    }

    private record Part(Attachment from, Taken taken, int lockMs, boolean contended) {}

    private final ShareSession session;
    private final Request request;
    private final Limit limit;
    private final Consumer<Fetched> then;
    private final ReadMemory memory;
    private final Map<Attachment, Part> parts = new LinkedHashMap<>();
    private final Set<Attachment> undelivered = new LinkedHashSet<>();

    /** A fetch yields once per partition. Two that miss their turns would otherwise queue behind each other again and again. */
    private final Set<Attachment> yieldedAt = new HashSet<>();

    private final Map<Attachment, Fetched.Part> read = new LinkedHashMap<>();
    private final Map<Attachment, Long> recheckedMs = new LinkedHashMap<>();
    private final Map<TopicIdPartition, Refusal> refused = new LinkedHashMap<>();
    private State state = State.TAKING;
    private Timer timer = () -> {};
    private boolean mayWait;

    /** Whether the response still waits for the request's acknowledgements. Other workers would get records sooner. */
    private boolean held;

    private int records;
    private int bytes;
    private int unstored;
    private int unread;
    private int unchecked;
    private long staleAtMs = Long.MAX_VALUE;

    /** The partitions that this pass may still try. */
    private int turns;

    ShareFetch(ShareSession session, Request request, Limit limit, MemoryPool pool, Consumer<Fetched> then) {
        this.session = session;
        this.request = request;
        this.limit = limit;
        this.then = then;
        this.memory = new ReadMemory(pool);
    }

    void start(int bytesMin, long waitMs) {
        mayWait = waitMs > 0;
        if (mayWait && waitMs < Long.MAX_VALUE) {
            timer = request.loop().schedule(waitMs, this::stopWaiting);
        }
        if (mayWait && bytesMin > 1) {
            state = State.GATHERING;
            request.loop().execute(() -> gather(bytesMin));
        } else {
            beginTaking();
        }
    }

    /** Waits for this many bytes, and leaves the records to other workers until then. */
    private void gather(int bytesMin) {
        if (state == State.GATHERING) {
            session.countBytes(request, available -> {
                if (state == State.GATHERING && available >= bytesMin) {
                    beginTaking();
                } else {
                    long pauseMs = Math.max(
                            GATHER_MS,
                            GATHER_MS_PER_PARTITION * session.wanted().size());
                    request.loop().schedule(pauseMs, () -> gather(bytesMin));
                }
            });
        }
    }

    private void beginTaking() {
        state = State.TAKING;
        turns = session.readyCount();
        request.loop().execute(this::takeNext);
    }

    void holdUntil(CompletionStage<?> stage) {
        unstored++;
        held = !stage.toCompletableFuture().isDone();
        var unused = stage.whenComplete((done, failed) -> request.loop().execute(() -> {
            held = false;
            unstored--;
            readIfStored();
        }));
    }

    /** Whether it will ask a partition that is ready now. */
    boolean isTaking() {
        return state == State.TAKING;
    }

    boolean isWaiting() {
        return state == State.WAITING;
    }

    /** Partitions have become ready. */
    void resume() {
        if (state == State.WAITING) {
            state = State.TAKING;
            turns = session.readyCount();
            takeNext();
        }
    }

    void stopWaiting() {
        mayWait = false;
        if (state == State.WAITING) {
            finish();
        } else if (state == State.GATHERING) {
            beginTaking();
        }
    }

    void refuse(TopicIdPartition id, Refusal why) {
        refused.put(id, why);
        stopWaiting();
    }

    /** The partition's window has closed, so its records may be another worker's by now. */
    void drop(Attachment ended) {
        read.remove(ended);
    }

    private void takeNext() {
        while (state == State.TAKING && turns-- > 0 && records < limit.records() && bytes < limit.bytes()) {
            Attachment next = session.nextReady(request, this);
            if (next != null && !parts.containsKey(next)) {
                undelivered.add(next);
                next.take(
                        new Limit(
                                limit.records() - records, limit.bytes() - bytes, limit.wholeBatches(), limit.lockId()),
                        mayWait && held && yieldedAt.add(next),
                        (taken, lockMs, waits, contended) -> onTaken(new Part(next, taken, lockMs, contended), waits),
                        committed -> onStored(next, committed));
                return;
            }
            if (next != null) {
                session.markReady(next.id);
            }
        }
        if (state == State.TAKING) {
            endPass();
        }
    }

    private void onTaken(Part part, boolean waits) {
        if (state == State.DONE) {
            return;
        }
        if (!waits) {
            session.markReady(part.from().id);
        }
        if (part.taken().isEmpty()) {
            undelivered.remove(part.from());
        } else {
            parts.put(part.from(), part);
            unstored++;
            // A write's reply can come late, and proves only that this node led when the write began.
            staleAtMs = Math.min(staleAtMs, nowMs() + STALE_MS);
            records += part.taken().records().size();
            bytes += part.taken().bytes();
            turns = part.taken().suspect() ? 0 : turns;
        }
        takeNext();
    }

    private void endPass() {
        state = parts.isEmpty() ? State.WAITING : State.STORING;
        session.flush();
        parts.keySet().forEach(Attachment::flush);
        if (state == State.STORING) {
            readIfStored();
        } else if (!mayWait) {
            finish();
        } else if (session.readyCount() > 0) {
            request.loop().execute(this::resume);
        }
    }

    private void onStored(Attachment from, boolean committed) {
        if (state == State.DONE) {
            return;
        }
        unstored--;
        if (!committed) {
            giveBack(from);
        }
        readIfStored();
    }

    private void readIfStored() {
        if (state == State.STORING && unstored == 0) {
            state = State.READING;
            if (parts.isEmpty()
                    || memory.reservation().reserve(bytes, () -> request.loop().execute(this::readAll))) {
                readAll();
            }
        }
    }

    private void readAll() {
        if (state == State.DONE) {
            return;
        }
        unread = parts.size();
        if (unread == 0) {
            finish();
        }
        for (Part part : parts.values()) {
            part.from().read(part.taken(), memory, (batches, found) -> {
                if (!found.isEmpty()) {
                    read.put(part.from(), new Fetched.Part(part.from().id, batches, found, part.lockMs()));
                }
                if (--unread == 0 && state != State.DONE) {
                    onRead();
                }
            });
        }
    }

    private void onRead() {
        if (read.isEmpty() || nowMs() < staleAtMs) {
            finish();
            return;
        }
        state = State.RECHECKING;
        unchecked = read.size();
        for (Attachment from : read.keySet()) {
            from.awaitLease(leased -> onRechecked(from, leased));
        }
    }

    /** The last check counts however long it took, so that a slow coordinator does not stop all deliveries. */
    private void onRechecked(Attachment from, boolean leased) {
        if (state == State.DONE) {
            return;
        }
        long nowMs = nowMs();
        if (leased) {
            recheckedMs.put(from, nowMs);
        } else {
            giveBack(from);
        }
        if (--unchecked == 0) {
            recheckedMs.forEach((checked, atMs) -> {
                if (nowMs >= atMs + STALE_MS) {
                    giveBack(checked);
                }
            });
            finish();
        }
    }

    private void giveBack(Attachment from) {
        parts.remove(from);
        undelivered.remove(from);
        drop(from);
        from.giveBack();
    }

    private long nowMs() {
        return request.loop().clock().monotonicMs();
    }

    private void finish() {
        undelivered.forEach(Attachment::delivered);
        undelivered.clear();
        state = State.DONE;
        timer.cancel();
        session.onFetched();

        request.answered(
                refused.isEmpty()
                        ? ErrorCode.NONE
                        : refused.values().iterator().next().code());
        boolean contended = !parts.isEmpty() && parts.values().stream().allMatch(Part::contended);
        boolean hasSuspect =
                parts.values().stream().anyMatch(part -> part.taken().suspect());
        then.accept(new Fetched(List.copyOf(read.values()), refused, contended, hasSuspect, memory.reservation()));
    }

    /** The session has ended. */
    void abandon() {
        state = State.DONE;
        timer.cancel();
        memory.close();
        undelivered.forEach(Attachment::giveBack);
    }
}
