package io.lograft.kafka.fetch;

import static io.lograft.kafka.fetch.SessionPartition.READ_BYTES_MIN;

import io.lograft.base.ErrorCode;
import io.lograft.base.ReadBuffers;
import io.lograft.base.Timer;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.partition.PartitionApi;
import io.lograft.broker.partition.Racks;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.PartitionErrors;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.ClusterImage;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * One fetch request: reads the session's unread partitions until the response is full, and waits for more while it is below
 * {@code min_bytes}. Each read gets an allowance before it starts. A partition whose next batch needs more is read alone, first, in a
 * response that is still empty, so every partition makes progress whatever the limits. Owned by the connection's loop.
 */
final class FetchCall {
    /** How often a request that holds records and waits for more checks whether others need the memory. */
    private static final long YIELD_CHECK_MS = 1_000;

    private final FetchSession session;
    private final KafkaRequest request;
    private final PartitionApi broker;
    private final Request fetch;
    private final MemoryPool pool;
    private final FetchResult result;
    private final String rack;
    private final int minBytes;
    private final int maxBytes;
    private final int memoryBytesMax;
    private final long deadlineMs;
    private final CompletableFuture<FetchResponseData> response = new CompletableFuture<>();
    private final List<MemoryPool.Reservation> held = new ArrayList<>();
    private final List<ReadBuffers.Loan> buffers = new ArrayList<>();

    /** Partitions that returned records, and may have more. */
    private final List<SessionPartition> delivered = new ArrayList<>();

    /** Partitions whose next batch did not fit. */
    private final ArrayDeque<SessionPartition> deferred = new ArrayDeque<>(1);

    private @Nullable Timer timer;
    private int bytes;
    private long heldBytes;
    private long promisedBytes;
    private int reads;
    private boolean due;

    /** Whether a partition is being read alone, or waits for the memory to be. */
    private boolean alone;

    /** Whether the maximum wait passed without the memory for a batch. */
    private boolean starved;

    private boolean advanceScheduled;

    FetchCall(
            FetchSession session,
            KafkaRequest request,
            FetchRequestData message,
            int memoryBytesMax,
            FetchResult result) {
        this.session = session;
        this.request = request;
        this.broker = request.broker().partitions();
        this.fetch = broker.admitFetch(request.caller(), request.loop());
        this.pool = request.broker().memory().responses();
        this.result = result;
        this.rack = Objects.requireNonNullElse(message.rackId(), "");
        this.maxBytes = Math.max(
                1,
                Math.min(
                        Math.min(message.maxBytes(), memoryBytesMax),
                        request.broker().quotas().fetchBytesMax(request.caller())));
        this.minBytes = Math.min(message.minBytes(), maxBytes);
        this.memoryBytesMax = memoryBytesMax;
        this.deadlineMs = nowMs() + message.maxWaitMs();
        this.due = message.maxWaitMs() <= 0 || session.isEmpty();
    }

    CompletableFuture<FetchResponseData> response() {
        return response;
    }

    void scheduleAdvance() {
        if (!advanceScheduled) {
            advanceScheduled = true;
            request.loop().execute(this::advance);
        }
    }

    void advance() {
        advanceScheduled = false;
        if (response.isDone() || alone) {
            return;
        }
        startReads();
        if (reads > 0 || alone) {
            return;
        }
        if (bytes == 0 && !deferred.isEmpty() && !starved) {
            readAlone(deferred.remove());
        } else if (due
                || bytes >= minBytes
                || !deferred.isEmpty()
                || !session.unread().isEmpty()) {
            finish();
        } else if (!delivered.isEmpty()) {
            session.unread().addAll(delivered);
            delivered.clear();
            scheduleAdvance();
        } else if (timer == null) {
            timer = request.loop().schedule(Math.max(0, Math.min(YIELD_CHECK_MS, deadlineMs - nowMs())), this::onTimer);
        }
    }

    private void onTimer() {
        timer = null;
        due |= nowMs() >= deadlineMs || held.stream().anyMatch(MemoryPool.Reservation::isNeeded);
        advance();
    }

    private long spaceBytes() {
        return starved ? 0 : Math.min(maxBytes - bytes, memoryBytesMax - heldBytes) - promisedBytes;
    }

    private void startReads() {
        Set<SessionPartition> unread = session.unread();
        while (!unread.isEmpty() && spaceBytes() > 0) {
            SessionPartition next = unread.iterator().next();
            long share = Math.max(Math.max(READ_BYTES_MIN, next.neededBytes), spaceBytes() / unread.size());
            long wanted = Math.min(share, (long) next.wanted.partitionMaxBytes() - result.part(next).bytes);
            if (wanted > spaceBytes() && reads > 0) {
                return;
            }
            unread.remove(next);
            int allowance = (int) Math.max(0, Math.min(wanted, spaceBytes()));
            if (bytes == 0 && reads == 0 && next.needsOwnRead(allowance)) {
                readAlone(next);
                return;
            }
            read(next, allowance, Math.max(READ_BYTES_MIN, allowance), pool.newReservation());
        }
        if (reads == 0) {
            // The response is full, but must still report each partition's bounds or error.
            for (SessionPartition partition :
                    unread.stream().filter(one -> !one.checked).toList()) {
                unread.remove(partition);
                read(partition, 0, 0, pool.newReservation());
            }
        }
    }

    /** Waits for the memory of the partition's next batch. The request holds no other memory, so waiters cannot deadlock. */
    private void readAlone(SessionPartition partition) {
        int needed = partition.readBytes();
        int allowance = Math.min(needed, Math.min(maxBytes, partition.wanted.partitionMaxBytes()));
        alone = true;
        session.memoryWait().await(partition.memoryBytes(), memory -> {
            cancelTimer();
            read(partition, allowance, needed, memory);
        });
        if (session.memoryWait().isAwaited()) {
            cancelTimer();
            timer = request.loop().schedule(Math.max(0, deadlineMs - nowMs()), () -> {
                session.memoryWait().detach();
                deferred.add(partition);
                starved = true;
                alone = false;
                onTimer();
            });
        }
    }

    private void read(SessionPartition partition, int allowance, int memoryBytes, MemoryPool.Reservation memory) {
        ClusterImage image = request.image();
        TopicRef.Partition found = partition.key.topic().find(image, partition.key.index());
        if (found == null) {
            result.fail(partition, partition.key.topic().missing(request, RequestKind.FETCH), LeaderHint.UNKNOWN);
            memory.release();
            due = true;
            alone = false;
            scheduleAdvance();
            return;
        }
        long offset = result.part(partition).nextOffset;
        int lastEpoch = offset == partition.wanted.fetchOffset() ? partition.wanted.lastFetchedEpoch() : -1;
        String topic = found.topic().name();
        // Translating an internal topic needs its coordinator, which is the leader.
        String servedRack = TopicRef.isInternal(topic) ? "" : rack;
        int follower =
                offset == partition.wanted.fetchOffset() ? follower(servedRack, found.id(), offset) : Racks.NO_BROKER;
        // Before a redirect, a read without memory has the leader check the position.
        int readBytes = follower == Racks.NO_BROKER ? memoryBytes : 0;
        FetchSubscription source = broker.subscribe(
                fetch,
                found.id(),
                found.leaderEpoch(partition.wanted.currentLeaderEpoch()),
                offset,
                lastEpoch,
                result.readCommitted(),
                servedRack);
        reads++;
        promisedBytes += readBytes;
        // An internal topic is translated, so its stored bytes never reach the socket.
        ReadBuffers.Loan buffer = (TopicRef.isInternal(topic)
                        ? ReadBuffers.NONE
                        : request.broker().memory().directReads())
                .newLoan();
        partition.read = new PartitionRead(partition, source, request.loop(), memory, buffer, session);
        Reading reading = new Reading(partition, found.id(), readBytes, buffer, follower);
        partition.read.start(
                allowance,
                readBytes,
                TopicRef.isInternal(topic)
                        ? new InternalRead(
                                request::image,
                                (group, reply) -> broker.describeStoredGroup(group, request.loop(), reply),
                                topic,
                                offset,
                                allowance,
                                response,
                                reading)
                        : reading);
    }

    private int follower(String consumerRack, TopicIdPartition id, long offset) {
        int near = broker.racks().followerIn(consumerRack, id);
        return near != Racks.NO_BROKER && session.redirects().allows(id, offset, nowMs()) ? near : Racks.NO_BROKER;
    }

    private void finish() {
        session.idleChanged().forEach(result::part);
        session.idleChanged().clear();
        FetchResponseData built = result.build();

        session.unread().addAll(deferred);
        result.moved().forEach(session::rewind);
        session.orderUnread();
        if (!starved) {
            session.memoryWait().cancel();
        }
        fetch.transferred(bytes);
        broker.racks().onSent(rack, bytes);
        response.complete(built);
    }

    /** The response is queued, and charged by the transport; or the connection is closed. */
    void close() {
        if (!response.isDone()) {
            response.cancel(false);
        }
        held.forEach(MemoryPool.Reservation::release);
        if (!buffers.isEmpty()) {
            List<ReadBuffers.Loan> used = List.copyOf(buffers);
            request.connection().afterSent(() -> used.forEach(ReadBuffers.Loan::release));
        }
        session.memoryWait().detach();
        cancelTimer();
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private long nowMs() {
        return request.loop().clock().monotonicMs();
    }

    private final class Reading implements PartitionRead.Outcome {
        private final SessionPartition partition;
        private final TopicIdPartition id;
        private final int memoryBytes;
        private final ReadBuffers.Loan buffer;
        private final int follower;

        Reading(
                SessionPartition partition,
                TopicIdPartition id,
                int memoryBytes,
                ReadBuffers.Loan buffer,
                int follower) {
            this.follower = follower;
            this.buffer = buffer;
            this.partition = partition;
            this.id = id;
            this.memoryBytes = memoryBytes;
        }

        @Override
        public void onBatches(List<ByteBuffer> read, long nextOffset, MemoryPool.Reservation memory) {
            FetchResult.Part part = result.part(partition);
            List<ByteBuffer> batches = part.bytes == 0 ? FetchResult.skipEmpty(read, part) : read;
            int size = 0;
            for (ByteBuffer batch : batches) {
                size += batch.remaining();
            }
            if (bytes > 0
                    && size > 0
                    && (bytes + size > maxBytes || part.bytes + size > partition.wanted.partitionMaxBytes())) {
                memory.release();
                buffer.release();
                onRefused(size, 0);
                return;
            }
            partition.forgetNeeds();
            part.nextOffset = nextOffset;
            if (batches.isEmpty()) {
                memory.release();
                buffer.release();
                session.unread().add(partition);
            } else {
                part.batches.addAll(batches);
                part.bytes += size;
                bytes += size;
                held.add(memory);
                buffers.add(buffer);
                heldBytes += memory.bytes();
                delivered.add(partition);
            }
            done();
        }

        @Override
        public void onRefused(int neededBytes, int extraBytes) {
            if (!redirects()) {
                partition.onRefused(neededBytes, extraBytes);
                deferred.add(partition);
            }
            done();
        }

        /** Ends the request's wait, or the consumer would get nothing from this partition meanwhile. */
        private boolean redirects() {
            if (follower == Racks.NO_BROKER) {
                return false;
            }
            session.redirects().onRedirected(id, partition.wanted.fetchOffset(), nowMs());
            result.redirect(partition, follower);
            partition.reset();
            due = true;
            return true;
        }

        @Override
        public void onParked() {
            redirects();
            done();
        }

        @Override
        public void onEnd(FetchSubscription.End end) {
            fetch.answered(end.error());
            Errors error = PartitionErrors.ofRead(end.error(), partition.wanted.currentLeaderEpoch());
            LeaderHint leader = broker.leaderOf(fetch, id, end.leader());
            boolean asFollower = broker.racks().isOwn(rack) && !broker.racks().isThisNode(leader.leader());
            if (end.error() == ErrorCode.DIVERGED) {
                result.diverge(partition, end.divergedEndOffset());
            } else if (asFollower && FetchResult.needsRedirect(partition, error, leader)) {
                result.redirect(partition, leader.leader());
            } else if (asFollower && error == Errors.UNKNOWN_LEADER_EPOCH) {
                // After that error the Java client would ask this follower again, without a pause.
                result.fail(partition, Errors.NOT_LEADER_OR_FOLLOWER, LeaderHint.UNKNOWN);
            } else {
                result.fail(partition, error, leader);
            }
            due = true;
            done();
        }

        private void done() {
            reads--;
            promisedBytes -= memoryBytes;
            alone = false;
            scheduleAdvance();
        }
    }
}
