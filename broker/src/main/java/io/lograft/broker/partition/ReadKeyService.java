package io.lograft.broker.partition;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.memory.MemoryPool;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.KeyReply;
import io.lograft.proto.v1.ReadKeyRequest;
import io.lograft.proto.v1.ReadKeyResponse;
import io.lograft.proto.v1.ReadPartitionKeyRequest;
import io.lograft.proto.v1.ReadPartitionKeyResponse;
import org.jspecify.annotations.Nullable;

/** Reads one key in a partition that this node leads. It counts as a fetch. Thread-safe. */
public record ReadKeyService(DataPlane dataPlane, MemoryPool responses)
        implements Handler<ReadPartitionKeyRequest, ReadPartitionKeyResponse> {
    private static final int LIMIT_DEFAULT = 1_000;
    private static final int LIMIT_MAX = 10_000;
    private static final int TIMEOUT_MS_MAX = 30_000;

    /** Why the query is refused; null if it is not. */
    public static @Nullable String malformed(ReadKeyRequest query) {
        if (query.getFromOffset() < 0) {
            return "from_offset is " + query.getFromOffset() + "; it must be 0 or more";
        }
        return Integer.toUnsignedLong(query.getLimit()) <= LIMIT_MAX
                ? null
                : "limit is " + Integer.toUnsignedString(query.getLimit()) + "; allowed: 1.." + LIMIT_MAX + ", 0 for "
                        + LIMIT_DEFAULT;
    }

    @Override
    public void handle(ReadPartitionKeyRequest message, Request request, CallReply<ReadPartitionKeyResponse> reply) {
        Reply outcome = new Reply(request, responses.newReservation(), reply);
        TopicIdPartition id = Messages.partition(message.getTopicId(), message.getPartition());
        Refusal refusal = id == null ? null : request.refusal(id);
        ReadKeyRequest query = message.getQuery();
        String malformed = malformed(query);
        if (id == null || malformed != null) {
            outcome.onError(ErrorCode.INVALID_REQUEST, malformed != null ? malformed : PartitionResults.MALFORMED);
        } else if (refusal != null) {
            outcome.onError(refusal.code(), refusal.message());
        } else {
            int timeoutMs = query.getTimeoutMs();
            dataPlane.readKey(
                    id,
                    message.getLeaderEpoch(),
                    query.toBuilder()
                            .setLimit(query.getLimit() == 0 ? LIMIT_DEFAULT : query.getLimit())
                            .setTimeoutMs(timeoutMs > 0 ? Math.min(timeoutMs, TIMEOUT_MS_MAX) : TIMEOUT_MS_MAX)
                            .build(),
                    outcome);
        }
    }

    private record Reply(Request request, MemoryPool.Reservation memory, CallReply<ReadPartitionKeyResponse> reply)
            implements KeyReply {
        @Override
        public boolean reserve(long bytes) {
            return memory.tryGrowTo(bytes);
        }

        @Override
        public void onRecords(ReadKeyResponse result) {
            request.transferred(result.getSerializedSize() + result.getSkippedBytes());
            answer(ReadPartitionKeyResponse.newBuilder().setResult(result));
        }

        @Override
        public void onError(ErrorCode code, String message) {
            answer(ReadPartitionKeyResponse.newBuilder().setError(Messages.error(code, message)));
        }

        private void answer(ReadPartitionKeyResponse.Builder response) {
            reply.reply(response.build());
            memory.release();
        }
    }
}
