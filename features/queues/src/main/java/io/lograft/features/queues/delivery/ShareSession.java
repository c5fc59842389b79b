package io.lograft.features.queues.delivery;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.features.queues.window.Acknowledgement;
import io.lograft.features.queues.window.Holder;
import io.lograft.features.queues.window.Limit;
import io.lograft.features.queues.window.Taken;
import io.lograft.metadata.image.QueueSettings;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.v1.LeaseResponse;
import io.lograft.proto.v1.QueueOutcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One worker's use of one queue on this node. Its locks end with it. Partitions without records cost it nothing: their windows wake it. Owned by the
 * connection's loop.
 */
public final class ShareSession {
    /** A fetch's records are tracked one by one. */
    private static final int RECORDS_MAX = 20_000;

    private static final int BYTES_MAX = 4 << 20;

    private final Queues queues;
    private final String group;
    private final Holder holder;
    private final EventLoop loop;
    private final Attachment.Listener listener = new Update();

    /** Partitions that fetches read. Those that are not {@link #ready} are being asked, or will wake the session. */
    private final Set<TopicIdPartition> wanted = new LinkedHashSet<>();

    private final ReadyPartitions ready = new ReadyPartitions();

    /** Also those that are no longer wanted, since they may hold locks. */
    private final Map<TopicIdPartition, Attachment> attachments = new LinkedHashMap<>();

    private final Set<Attachment> unflushed = new LinkedHashSet<>();
    private @Nullable ShareFetch fetch;
    private long chargedBytes;
    private boolean closed;

    ShareSession(Queues queues, String group, long workerId, EventLoop loop) {
        this.queues = queues;
        this.group = group;
        this.holder = new Holder(
                workerId, () -> loop.execute(() -> attachments.values().forEach(Attachment::review)));
        this.loop = loop;
    }

    public String group() {
        return group;
    }

    /** Changes the partitions that fetches read. Throws {@code THROTTLED} if the node has no memory for them. */
    public void want(Collection<TopicIdPartition> added, Collection<TopicIdPartition> removed) {
        for (TopicIdPartition id : removed) {
            wanted.remove(id);
            ready.remove(id);
            holder.stopAwaiting();
        }
        added.stream().filter(wanted::add).forEach(ready::addNew);
        long bytes = (long) Attachment.BYTES * Math.max(wanted.size(), (wanted.size() + attachments.size()) / 2);
        if (bytes > chargedBytes) {
            if (!queues.memory().connections().tryTake(bytes - chargedBytes)) {
                throw new LograftException(ErrorCode.THROTTLED, queues.memory().connectionsFull());
            }
            chargedBytes = bytes;
        }
        if (fetch != null) {
            fetch.resume();
        }
    }

    public Set<TopicIdPartition> wanted() {
        return Collections.unmodifiableSet(wanted);
    }

    /** Authorizes a request of this session for its group, and counts it against the caller's quota. */
    public Request admit(Caller caller, boolean fetches) {
        return queues.admit(caller, fetches ? RequestKind.FETCH : RequestKind.COMMIT_OFFSETS, group, loop);
    }

    /**
     * Gives the result later, once it is stored: one code if it holds for all records, and otherwise one for each. A fetch that is started in the same task shares the write.
     *
     * @param atomic whether one that is refused refuses all; they must not overlap then
     */
    public void acknowledge(
            Request request,
            TopicIdPartition id,
            List<Acknowledgement> acknowledgements,
            boolean atomic,
            Consumer<List<ErrorCode>> then) {
        boolean storedLocks = acknowledgements.stream().anyMatch(Acknowledgement::hasLockId);
        Refusal denied = storedLocks ? queues.refusal(request, group, id) : request.refusal(id);
        if (storedLocks && denied == null && !wanted.contains(id)) {
            denied = new Refusal(ErrorCode.NOT_LEADER, "the session does not read " + id);
        }
        Attachment attachment = storedLocks && denied == null ? attach(id) : attachments.get(id);
        if (denied != null || attachment == null) {
            ErrorCode code = denied == null ? ErrorCode.LOCK_LOST : denied.code();
            loop.execute(() -> then.accept(List.of(code)));
            return;
        }
        attachment.acknowledge(acknowledgements, atomic, then);
        if (unflushed.isEmpty()) {
            loop.execute(() -> {
                if (fetch == null || !fetch.isTaking()) {
                    flush();
                }
            });
        }
        unflushed.add(attachment);
    }

    /** Authorizes acknowledgements without counting them, for a transport that does not pause them: a refusal would repeat finished work. */
    public Request admitDecisions(Caller caller) {
        return queues.admitUncounted(caller, group, loop);
    }

    /** The message for a code that {@link #acknowledge} gave. */
    public static String explain(ErrorCode code) {
        return switch (code) {
            case INVALID_REQUEST ->
                "the queue has not delivered this offset, or does not renew locks; check the offset and "
                        + QueueSettings.RENEW;
            case UNKNOWN_GROUP -> "there is no such queue, or it has not read this partition; check the names";
            case THROTTLED ->
                "the leader has no memory for this, because connection.state.bytes.max is used up; retry later";
            case NOT_ALLOWED -> "an acknowledgement needs Read on the group and on the topic";
            case UNKNOWN_OUTCOME -> "the decision could not be stored in time; the record may be delivered again";
            default -> code.text();
        };
    }

    void flush() {
        unflushed.forEach(Attachment::flush);
        unflushed.clear();
    }

    /**
     * Locks and reads records; answers later, and not if the session closes first. One at a time. The caller counts the bytes that it sends.
     *
     * @param waitMs how long to wait for a record, or for {@code bytesMin}; {@link Long#MAX_VALUE} until {@link #stopWaiting}
     */
    public void fetch(Request request, Limit asked, int bytesMin, long waitMs, Consumer<Fetched> then) {
        int bytes = Math.min(Math.min(BYTES_MAX, asked.bytes()), queues.fetchBytesMax(request.caller()));
        Limit limit = new Limit(
                Math.min(RECORDS_MAX, asked.records()), Math.max(1, bytes), asked.wholeBatches(), asked.lockId());
        fetch = new ShareFetch(this, request, limit, queues.memory().responses(), then);
        fetch.start(Math.min(bytesMin, bytes), waitMs);
    }

    /** Keeps the fetch that was just started from reading, which starts its locks, until its response can leave. Waiting workers go first meanwhile. */
    public void holdFetchUntil(CompletionStage<?> stage) {
        Objects.requireNonNull(fetch).holdUntil(stage);
    }

    public boolean isFetching() {
        return fetch != null;
    }

    public void stopWaiting() {
        if (fetch != null) {
            fetch.stopWaiting();
        }
    }

    void onFetched() {
        fetch = null;
    }

    /**
     * Cuts fetched records out of their batches, up to about this many decoded bytes. The others are returned to the queue, also those that this node cannot
     * decode; the cause is added to {@link Fetched#refused}.
     */
    public LeaseResponse extract(Fetched fetched, int bytesMax) {
        LeaseBatches batches = new LeaseBatches(bytesMax);
        for (Fetched.Part part : fetched.parts()) {
            int visited = !batches.hasSpace()
                    ? 0
                    : QueueRecords.decode(
                            queues.ofLoop(loop).cursor(), part.batches(), part.records(), new QueueRecords.Visitor() {
                                @Override
                                public boolean onRecord(
                                        Taken.Delivery delivery, RecordBatch batch, RecordCursor record, long bytes) {
                                    batches.add(part, delivery, batch, record, bytes);
                                    return batches.hasSpace();
                                }

                                @Override
                                public void onAbsent(Taken.Delivery delivery) {
                                    settle(part.id(), List.of(delivery), QueueOutcome.QUEUE_OUTCOME_ACCEPT);
                                }

                                @Override
                                public void onUndecodable(Undecodable wanted) {
                                    fetched.refused().put(part.id(), wanted.why());
                                    Optional.ofNullable(attachments.get(part.id()))
                                            .ifPresent(attachment -> attachment.holdBack(wanted));
                                }
                            });
            settle(
                    part.id(),
                    part.records().subList(visited, part.records().size()),
                    QueueOutcome.QUEUE_OUTCOME_RETURN);
        }
        return batches.build();
    }

    /** The same records, in batches without most of the records that were not fetched. */
    public Fetched reduce(Fetched fetched) {
        RecordCursor cursor = queues.ofLoop(loop).cursor();
        return new Fetched(
                fetched.parts().stream()
                        .map(part -> SparseBatches.reduce(part, cursor))
                        .toList(),
                fetched.refused(),
                fetched.contended(),
                fetched.hasSuspect(),
                fetched.memory());
    }

    /** Decides about fetched records that do not reach the worker. */
    public void settle(TopicIdPartition id, List<Taken.Delivery> records, QueueOutcome outcome) {
        Attachment attachment = attachments.get(id);
        if (attachment != null && !records.isEmpty()) {
            attachment.settle(records, outcome);
        }
    }

    /** After a fetch with a lock ID, and after {@link #extract}: the records that are sent no longer belong to this session. */
    public void handOver(Fetched fetched) {
        fetched.parts()
                .forEach(part -> Optional.ofNullable(attachments.get(part.id()))
                        .ifPresent(attachment -> attachment.handOver(part.records())));
    }

    /** Ends all locks without counting their deliveries, because the worker is not at fault. */
    public void returnAll() {
        attachments.values().forEach(Attachment::returnAll);
    }

    /** Ends all locks. Acknowledgements in progress still get their results. */
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (fetch != null) {
            fetch.abandon();
            fetch = null;
        }
        attachments.values().forEach(Attachment::close);
        attachments.clear();
        queues.memory().connections().release(chargedBytes);
    }

    int readyCount() {
        return ready.size();
    }

    void markReady(TopicIdPartition id) {
        if (wanted.contains(id)) {
            ready.add(id);
        }
    }

    /** The attachment of the next ready partition; null if there is none, or the fetch was told why it cannot be read. */
    @Nullable
    Attachment nextReady(Request request, ShareFetch asking) {
        TopicIdPartition id = ready.poll();
        if (id == null) {
            return null;
        }
        Refusal refusal = queues.refusal(request, group, id);
        if (refusal != null) {
            ready.add(id);
            Optional.ofNullable(attachments.get(id)).ifPresent(Attachment::decline);
            asking.refuse(id, refusal);
            return null;
        }
        return attach(id);
    }

    /** Adds up what the wanted partitions have for a fetch. One that is refused counts as any amount, so that the fetch reports it. */
    void countBytes(Request request, LongConsumer then) {
        if (wanted.isEmpty() || wanted.stream().anyMatch(id -> queues.refusal(request, group, id) != null)) {
            then.accept(Long.MAX_VALUE);
            return;
        }
        int partitions = wanted.size();
        LongSummaryStatistics counted = new LongSummaryStatistics();
        wanted.forEach(id -> attach(id).countBytes(bytes -> {
            counted.accept(bytes);
            if (counted.getCount() == partitions) {
                then.accept(counted.getSum());
            }
        }));
    }

    /** Reports true once each wanted partition has had no record left to deliver, and false if one could not be checked. */
    public void checkDue(Request request, Consumer<Boolean> then) {
        if (wanted.isEmpty() || wanted.stream().anyMatch(id -> queues.refusal(request, group, id) != null)) {
            then.accept(false);
            return;
        }
        int partitions = wanted.size();
        List<Boolean> results = new ArrayList<>();
        wanted.forEach(id -> attach(id).checkDue(none -> {
            results.add(none);
            if (results.size() == partitions) {
                then.accept(!results.contains(false));
            }
        }));
    }

    private Attachment attach(TopicIdPartition id) {
        return attachments.computeIfAbsent(id, absent -> {
            Attachment opened = new Attachment(id, holder, queues.ofPartition(id), loop, listener);
            opened.open(group);
            return opened;
        });
    }

    private final class Update implements Attachment.Listener {
        @Override
        public void onWoken(Attachment attachment) {
            if (!attachment.hasDelivered() && wanted.contains(attachment.id)) {
                ready.addNew(attachment.id);
            } else {
                markReady(attachment.id);
            }
            if (!closed && fetch != null && fetch.isWaiting() && wanted.contains(attachment.id)) {
                fetch.resume();
            }
            // This follows the fetch's take, if it has asked this partition.
            attachment.decline();
        }

        @Override
        public void onEnded(Attachment attachment, Refusal why) {
            if (fetch != null) {
                fetch.drop(attachment);
            }
            if (attachments.remove(attachment.id, attachment) && wanted.contains(attachment.id)) {
                markReady(attachment.id);
                if (fetch != null) {
                    fetch.refuse(attachment.id, why);
                }
            }
        }
    }
}
