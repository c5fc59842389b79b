package io.lograft.server.service;

import io.lograft.base.ReadBuffers;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.partition.PartitionApi;
import io.lograft.broker.partition.PartitionReader;
import io.lograft.broker.request.Hints;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.Subscribe;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Where one subscription of a fetch stream stands. It has at most one read in progress, and holds no data. Owned by the stream's
 * loop; the data plane's answer comes from the partition's loop and changes over here.
 */
final class FetchPosition {
    private final FetchStream stream;
    private final Subscribe request;
    private final TopicIdPartition id;
    private final PartitionApi partitions;
    private final Request fetch;

    private FetchSubscription source;
    private long nextOffset;
    private boolean closed;

    /** The memory of the current read; null between reads. */
    private FetchWindow.Lease lease;

    /** What the last read was refused, and the next one therefore waits for. */
    private int neededBytes;

    FetchPosition(FetchStream stream, PartitionApi partitions, Request fetch, Subscribe request, TopicIdPartition id) {
        this.stream = stream;
        this.request = request;
        this.id = id;
        this.nextOffset = request.getOffset();
        this.partitions = partitions;
        this.fetch = fetch;
    }

    int subscriptionId() {
        return request.getSubscriptionId();
    }

    String rack() {
        return request.getClientRack();
    }

    Request fetch() {
        return fetch;
    }

    /** Reserves what the next read is known to need; false if that has to wait for {@code granted}. */
    boolean prepare(FetchWindow window, Runnable granted) {
        lease = window.newLease();
        return neededBytes == 0 || lease.reserve(neededBytes, granted);
    }

    /** Starts the prepared read. */
    void read(int bytesMax) {
        if (source == null) {
            // Nothing was consumed under another epoch since the client asked: only its own word can have diverged.
            int lastEpoch = nextOffset == request.getOffset() ? request.getLastEpoch() : -1;
            source = partitions.subscribe(
                    fetch, id, request.getLeaderEpoch(), nextOffset, lastEpoch, request.getReadCommitted(), rack());
        }
        // A read that waited must not ask for more than it waited for.
        int bytes = neededBytes == 0 ? bytesMax : Math.min(bytesMax, neededBytes);
        neededBytes = 0;
        // The reader is never cancelled: close() ends the lease and the subscription, and onData drops a late outcome.
        Read read = new Read(lease);
        new PartitionReader(source, stream.loop()::run, read, read.buffer, read).start(bytes);
    }

    /** Ends the subscription if the caller may not read it any more. */
    void checkAccess() {
        Refusal denied = fetch.denial(new Resource.TopicById(id.topicId()));
        if (denied != null && !closed) {
            stream.onEnded(
                    this,
                    FetchData.newBuilder()
                            .setSubscriptionId(subscriptionId())
                            .setError(Messages.error(denied.code(), denied.message()))
                            .setDivergedEndOffset(-1)
                            .build());
        }
    }

    void close() {
        closed = true;
        if (lease != null) {
            lease.close();
        }
        if (source != null) {
            source.close();
        }
    }

    private void onData(FetchData.Builder data, List<ByteBuffer> batches, long next, ReadBuffers.Loan buffer) {
        if (closed) {
            buffer.release();
            return;
        }
        if (!data.hasError() && !stream.hasCredit()) {
            // Holding the data would let a consumer that has stopped keep memory: it is read again later.
            source.close();
            source = null;
            buffer.release();
            retry(0);
            return;
        }
        FetchWindow.Lease used = lease;
        lease = null;
        nextOffset = next;
        int bytes = 0;
        for (ByteBuffer batch : batches) {
            bytes += batch.remaining();
        }
        stream.onRead(
                this,
                new PendingResponse.Read(
                        data.setSubscriptionId(subscriptionId()).build(), batches, bytes),
                used,
                buffer);
    }

    private void retry(int bytes) {
        if (!closed) {
            lease.close();
            lease = null;
            neededBytes = bytes;
            stream.onDeferred(this);
        }
    }

    /** One read's memory, and its outcome. */
    private final class Read implements PartitionReader.Memory, PartitionReader.Receiver {
        private final FetchWindow.Lease memory;
        private final ReadBuffers.Loan buffer = stream.newBuffer();

        private Read(FetchWindow.Lease memory) {
            this.memory = memory;
        }

        @Override
        public boolean tryGrowTo(int totalBytes) {
            return memory.tryGrowTo(totalBytes);
        }

        @Override
        public void release() {
            memory.release();
        }

        @Override
        public void pause() {
            if (memory.release()) {
                stream.loop().run(stream::schedulePump);
            }
        }

        @Override
        public void onNoMemory(int needed, PartitionReader.Bounds bounds) {
            retry(needed);
        }

        @Override
        public void onBatches(List<ByteBuffer> batches, long next, PartitionReader.Bounds bounds) {
            FetchData.Builder data = FetchData.newBuilder()
                    .setHighWatermark(bounds.highWatermark())
                    .setLogStartOffset(bounds.logStartOffset())
                    .setDivergedEndOffset(-1);
            if (request.getReadCommitted()) {
                data.setLastStableOffset(Math.max(0, bounds.lastStableOffset()));
            }
            onData(data, batches, next, buffer);
        }

        @Override
        public void onEnd(FetchSubscription.End end) {
            FetchData.Builder data = FetchData.newBuilder()
                    .setError(Messages.error(end.error(), end.message()))
                    .setDivergedEndOffset(end.divergedEndOffset());
            if (end.logStartOffset() >= 0) {
                data.setLogStartOffset(end.logStartOffset()).setHighWatermark(end.highWatermark());
            }
            if (end.error().refreshMetadata()) {
                data.setLeader(Hints.message(partitions.leaderOf(fetch, id, end.leader())));
            }
            onData(data, List.of(), nextOffset, buffer);
        }
    }
}
