package io.lograft.server.service;

import com.google.protobuf.ByteString;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.proto.Payloads;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import io.lograft.proto.v1.ProduceResult;
import io.lograft.server.memory.MemoryPool;
import java.util.ArrayDeque;

/**
 * One producer's stream: hands its batches to the data plane and sends back what became of them, as many results in a
 * message as one turn of the loop brings. Owned by the connection's loop.
 */
final class ProduceStream implements LinkHandler<ProduceRequest> {
    private static final int BATCHES_MAX = 10_000;
    private static final long TIMEOUT_MAX_MS = 3_600_000;

    /** What the pending reply of a batch takes, however small the batch is. */
    private static final int BATCH_BYTES_MIN = 256;

    private final DataPlane dataPlane;
    private final LeaderHints hints;
    private final MemoryPool budget;
    private final RequestListener listener;
    private final Link<ProduceResponse> link;
    private final EventLoop loop;

    /** Requests that wait for memory. The stream is not read meanwhile, so there is rarely more than one. */
    private final ArrayDeque<ProduceRequest> waiting = new ArrayDeque<>(2);

    /** For the first waiting request; null if there is none. */
    private MemoryPool.Reservation awaited;

    private ProduceResponse.Builder response = ProduceResponse.newBuilder();
    private boolean flushScheduled;
    private boolean halfClosed;
    private boolean reading = true;
    private boolean closed;

    ProduceStream(
            DataPlane dataPlane,
            LeaderHints hints,
            MemoryPool budget,
            RequestListener listener,
            Link<ProduceResponse> link,
            EventLoop loop) {
        this.dataPlane = dataPlane;
        this.hints = hints;
        this.budget = budget;
        this.listener = listener;
        this.link = link;
        this.loop = loop;
    }

    @Override
    public void onMessage(ProduceRequest request) {
        String malformed = malformed(request);
        if (malformed != null) {
            onClosed(Closed.normally());
            link.closeWithError(ErrorCode.INVALID_REQUEST, malformed);
            return;
        }
        waiting.add(request);
        appendWaiting();
    }

    private void appendWaiting() {
        while (awaited == null && !waiting.isEmpty()) {
            long bytes = 0;
            for (PartitionBatch batch : waiting.element().getBatchesList()) {
                bytes += charge(batch);
            }
            awaited = budget.newReservation();
            if (awaited.reserve(bytes, () -> loop.execute(this::onReserved))) {
                appendFirst();
            }
        }
        gateReading();
    }

    private void onReserved() {
        if (closed) {
            return;
        }
        appendFirst();
        appendWaiting();
        if (halfClosed && waiting.isEmpty()) {
            closed = true;
            link.close();
        }
    }

    private void appendFirst() {
        ProduceRequest request = waiting.remove();
        MemoryPool.Reservation reserved = awaited;
        awaited = null;
        Acks acks = acks(request);
        for (PartitionBatch batch : request.getBatchesList()) {
            append(request, batch, acks, reserved);
        }
    }

    private static int charge(PartitionBatch batch) {
        return Math.max(BATCH_BYTES_MIN, batch.getBatch().size());
    }

    /** A producer without acknowledgements closes as soon as it has sent: its last request must still be appended. */
    @Override
    public boolean onHalfClosed() {
        halfClosed = true;
        return !waiting.isEmpty();
    }

    @Override
    public void onReady() {
        gateReading();
    }

    /** Reads only while the node has room for batches, and the client takes its results. */
    private void gateReading() {
        boolean read = waiting.isEmpty() && link.isReady();
        if (read != reading && !closed) {
            reading = read;
            link.setReading(read);
        }
    }

    @Override
    public void onClosed(Closed cause) {
        closed = true;
        waiting.clear();
        if (awaited != null) {
            awaited.release();
        }
    }

    private static String malformed(ProduceRequest request) {
        long timeoutMs = Integer.toUnsignedLong(request.getTimeoutMs());
        if (timeoutMs < 1 || timeoutMs > TIMEOUT_MAX_MS) {
            return "timeout_ms is " + timeoutMs + "; allowed: 1.." + TIMEOUT_MAX_MS;
        }
        if (request.getBatchesCount() > BATCHES_MAX) {
            return "the request has " + request.getBatchesCount() + " batches; allowed: " + BATCHES_MAX;
        }
        if (request.getAcksValue() < 0 || request.getAcksValue() > 3) {
            return "acks is " + request.getAcksValue() + "; allowed: ACKS_NONE, ACKS_LEADER, ACKS_ALL";
        }
        return null;
    }

    private static Acks acks(ProduceRequest request) {
        return switch (request.getAcks()) {
            case ACKS_NONE -> Acks.NONE;
            case ACKS_LEADER -> Acks.LEADER;
            case ACKS_ALL, ACKS_UNSPECIFIED, UNRECOGNIZED -> Acks.ALL;
        };
    }

    private void append(ProduceRequest request, PartitionBatch batch, Acks acks, MemoryPool.Reservation reserved) {
        int bytes = batch.getBatch().size();
        Reply reply = new Reply(request.getCorrelationId(), batch, acks, reserved);
        TopicIdPartition id = Messages.partition(batch.getTopicId(), batch.getPartition());

        listener.onBytes(RequestKind.PRODUCE, bytes);
        if (id == null) {
            reply.onError(
                    ErrorCode.INVALID_REQUEST, "topic_id is not 16 bytes, or partition too large", LeaderHint.UNKNOWN);
            return;
        }
        dataPlane.produce(
                id,
                batch.getLeaderEpoch(),
                acks,
                Integer.toUnsignedLong(request.getTimeoutMs()),
                Payloads.arrayOf(batch.getBatch()),
                reply);
    }

    private void answer(ProduceResult result) {
        if (closed) {
            return;
        }
        response.addResults(result);
        if (!flushScheduled) {
            flushScheduled = true;
            loop.execute(this::flush);
        }
    }

    private void flush() {
        flushScheduled = false;
        if (!closed && response.getResultsCount() > 0) {
            link.send(response.build());
            response = ProduceResponse.newBuilder();
            gateReading();
        }
    }

    /** What becomes of one batch; called on the partition's loop. Does not hold the batch. */
    private final class Reply implements ProduceReply {
        private final long correlationId;
        private final ByteString topicId;
        private final int partition;
        private final boolean wanted;
        private final int bytes;
        private final MemoryPool.Reservation reserved;
        private final long arrivedNs = loop.clock().monotonicNs();

        private Reply(long correlationId, PartitionBatch batch, Acks acks, MemoryPool.Reservation reserved) {
            this.correlationId = correlationId;
            this.topicId = batch.getTopicId();
            this.partition = batch.getPartition();
            this.wanted = acks != Acks.NONE;
            this.bytes = charge(batch);
            this.reserved = reserved;
        }

        @Override
        public void onAppended(long baseOffset) {
            answered(ErrorCode.NONE, result().setBaseOffset(baseOffset));
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint told) {
            ProduceResult.Builder result = result().setBaseOffset(-1).setError(Messages.error(error, message));
            if (error.refreshMetadata()) {
                TopicIdPartition id = Messages.partition(topicId, partition);
                result.setLeader(Hints.message(id == null ? told : hints.best(id, told)));
            }
            answered(error, result);
        }

        private ProduceResult.Builder result() {
            return ProduceResult.newBuilder()
                    .setCorrelationId(correlationId)
                    .setTopicId(topicId)
                    .setPartition(partition);
        }

        private void answered(ErrorCode error, ProduceResult.Builder result) {
            reserved.release(bytes);
            listener.onAnswered(RequestKind.PRODUCE, loop.clock().monotonicNs() - arrivedNs, error);
            if (wanted) {
                ProduceResult built = result.build();
                loop.run(() -> answer(built));
            }
        }
    }
}
