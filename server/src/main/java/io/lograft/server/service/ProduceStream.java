package io.lograft.server.service;

import com.google.protobuf.ByteString;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.partition.CheckedReply;
import io.lograft.broker.partition.PartitionApi;
import io.lograft.broker.partition.ProduceQueue;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Hints;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Messages;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.proto.Payloads;
import io.lograft.proto.v1.AppendVerdict;
import io.lograft.proto.v1.PartitionBatch;
import io.lograft.proto.v1.ProduceRequest;
import io.lograft.proto.v1.ProduceResponse;
import io.lograft.proto.v1.ProduceResult;
import java.util.ArrayList;
import java.util.List;

/**
 * One producer's stream: hands its batches to the broker and sends back what became of them, as many results in a
 * message as one turn of the loop brings. Owned by the connection's loop.
 */
final class ProduceStream implements LinkHandler<ProduceRequest> {
    private static final int BATCHES_MAX = 10_000;
    private static final long TIMEOUT_MAX_MS = 3_600_000;

    private final PartitionApi partitions;
    private final ProduceQueue queue;
    private final Caller caller;
    private final Link<ProduceResponse> link;
    private final EventLoop loop;

    private ProduceResponse.Builder response = ProduceResponse.newBuilder();
    private boolean flushScheduled;
    private boolean halfClosed;
    private boolean reading = true;
    private boolean closed;

    ProduceStream(PartitionApi partitions, Caller caller, Link<ProduceResponse> link, EventLoop loop) {
        this.partitions = partitions;
        this.queue = partitions.newProduceQueue(loop, this::onDrained);
        this.caller = caller;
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
        Acks acks = acks(request);
        List<ProduceQueue.Batch> batches = new ArrayList<>(request.getBatchesCount());
        for (PartitionBatch batch : request.getBatchesList()) {
            TopicIdPartition id = Messages.partition(batch.getTopicId(), batch.getPartition());
            Reply reply = new Reply(request.getCorrelationId(), batch, acks);
            batches.add(new ProduceQueue.Batch(
                    id,
                    batch.getLeaderEpoch(),
                    Payloads.arrayOf(batch.getBatch()),
                    id != null && batch.hasChecks()
                            ? partitions.checked(id, batch.getLeaderEpoch(), batch.getChecks(), loop, reply)
                            : reply));
        }
        queue.submit(
                caller,
                request.getTransactionalId().isEmpty()
                        ? null
                        : new ProduceQueue.Transaction(request.getTransactionalId(), true),
                acks,
                Integer.toUnsignedLong(request.getTimeoutMs()),
                batches);
        gateReading();
    }

    private void onDrained() {
        gateReading();
        if (halfClosed) {
            closed = true;
            link.close();
        }
    }

    /** A producer without acknowledgements closes as soon as it has sent: its last request must still be appended. */
    @Override
    public boolean onHalfClosed() {
        halfClosed = true;
        return queue.isWaiting();
    }

    @Override
    public void onReady() {
        gateReading();
    }

    /** Reads only while the node has room for batches, and the client takes its results. */
    private void gateReading() {
        boolean read = !queue.isWaiting() && link.isReady();
        if (read != reading && !closed) {
            reading = read;
            link.setReading(read);
        }
    }

    @Override
    public void onClosed(Closed cause) {
        closed = true;
        queue.close();
    }

    private String malformed(ProduceRequest request) {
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
        for (PartitionBatch batch : request.getBatchesList()) {
            if (batch.hasChecks()
                    && !(caller.listener().equals(Listener.NODE)
                            && acks(request) == Acks.ALL
                            && CheckedReply.fit(
                                    batch.getChecks(), batch.getBatch().asReadOnlyByteBuffer()))) {
                return "a batch has checks, which only a node's gateway may send; use MessagingService.Publish";
            }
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
    private final class Reply implements ProduceReply, CheckedReply.Target {
        private final long correlationId;
        private final ByteString topicId;
        private final int partition;
        private final boolean wanted;

        private Reply(long correlationId, PartitionBatch batch, Acks acks) {
            this.correlationId = correlationId;
            this.topicId = batch.getTopicId();
            this.partition = batch.getPartition();
            this.wanted = acks != Acks.NONE;
        }

        @Override
        public void onAppended(long baseOffset) {
            answered(result().setBaseOffset(baseOffset));
        }

        @Override
        public void onChecked(AppendVerdict verdict) {
            answered(result().setBaseOffset(-1).setVerdict(verdict));
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint told) {
            ProduceResult.Builder result = result().setBaseOffset(-1).setError(Messages.error(error, message));
            if (error.refreshMetadata()) {
                result.setLeader(Hints.message(told));
            }
            answered(result);
        }

        private ProduceResult.Builder result() {
            return ProduceResult.newBuilder()
                    .setCorrelationId(correlationId)
                    .setTopicId(topicId)
                    .setPartition(partition);
        }

        private void answered(ProduceResult.Builder result) {

            if (wanted) {
                ProduceResult built = result.build();
                loop.run(() -> answer(built));
            }
        }
    }
}
