package io.lograft.gateway;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.Backoff;
import io.lograft.base.CallAcceptor;
import io.lograft.base.CallHandler;
import io.lograft.base.CallReply;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.Murmur2;
import io.lograft.base.Peer;
import io.lograft.broker.partition.ReadKeyService;
import io.lograft.client.core.Failures;
import io.lograft.client.core.PartitionView;
import io.lograft.client.core.TopicView;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.ReadKeyRequest;
import io.lograft.proto.v1.ReadKeyResponse;
import io.lograft.proto.v1.ReadPartitionKeyRequest;
import io.lograft.proto.v1.ReadPartitionKeyResponse;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Serves {@code ReadKey}: asks the partition's leader, and asks again while that fails for a passing reason. Thread-safe. */
@NullMarked
record KeyCalls(Gateway gateway, NodeMetadata metadata) implements CallAcceptor<ReadKeyRequest, ReadKeyResponse> {
    private static final Backoff BACKOFF = new Backoff(10, 500);

    /** The first attempt's time, which doubles: a leader that has hung is replaced sooner, and a read from tiered storage may take longer. */
    private static final long ATTEMPT_MS = 3_000;

    @Override
    public void accept(ReadKeyRequest query, Peer peer, EventLoop loop, CallReply<ReadKeyResponse> reply) {
        String timeout = PublishService.timeout(query.getTimeoutMs());
        String malformed = timeout != null ? timeout : ReadKeyService.malformed(query);
        if (malformed != null) {
            reply.fail(ErrorCode.INVALID_REQUEST, malformed);
            return;
        }
        LoopGateway here = gateway.of(loop, peer);
        long deadlineMs = loop.clock().monotonicMs()
                + (query.getTimeoutMs() == 0 ? GatewayLimits.TIMEOUT_DEFAULT_MS : query.getTimeoutMs());
        LoopFutures.finish(
                loop,
                gateway.admit(query.getSerializedSize() + TransactionPlan.CALL_BYTES, () -> {
                    Call call = new Call(here, metadata, query, deadlineMs);
                    call.attempt();
                    return call.result;
                }),
                reply::reply,
                why -> reply.fail(why.code(), why.getMessage()));
    }

    /** Owned by its caller's loop. */
    private static final class Call implements TopicDirectory.Found, CallHandler<ReadPartitionKeyResponse> {
        final CompletableFuture<ReadKeyResponse> result = new CompletableFuture<>();
        private final LoopGateway here;
        private final NodeMetadata metadata;
        private final ReadKeyRequest query;
        private final long deadlineMs;
        private long attemptMs = ATTEMPT_MS;
        private int failures;
        private String lastSeen = "";

        /** The empty response of the key's partition, while the one that librdkafka would choose is asked. */
        private @Nullable ReadKeyResponse empty;

        private int librdkafkaPartition;

        Call(LoopGateway here, NodeMetadata metadata, ReadKeyRequest query, long deadlineMs) {
            this.here = here;
            this.metadata = metadata;
            this.query = query;
            this.deadlineMs = deadlineMs;
        }

        void attempt() {
            here.topics().find(query.getTopic(), this);
        }

        @Override
        public void onTopic(TopicView topic) {
            LoopFutures.finish(
                    here.loop(),
                    metadata.read(here.loop(), image -> partitionIn(topic, image)),
                    partition -> ask(topic, partition),
                    this::onFailed);
        }

        private PartitionView partitionIn(TopicView topic, ClusterImage image) {
            NodeMetadata.requireKeyIndex(NodeMetadata.topic(image, topic), "ReadKey");
            int count = topic.partitions().size();
            int index = query.hasPartition()
                    ? query.getPartition()
                    : Murmur2.partition(query.getKey().toByteArray(), count);
            CRC32 crc = new CRC32();
            crc.update(query.getKey().asReadOnlyByteBuffer());
            librdkafkaPartition = (int) (crc.getValue() % count);
            if (index < 0 || index >= count) {
                throw RecordRules.unknownPartition(topic, index);
            }
            return topic.partitions().get(empty == null ? index : librdkafkaPartition);
        }

        private void ask(TopicView topic, PartitionView partition) {
            Address leader = partition.hasLeader() ? here.metadata().view().address(partition.leader()) : null;
            if (leader == null) {
                onFailed(new LograftException(
                        ErrorCode.NOT_LEADER, "partition " + partition.partition() + " has no leader"));
                return;
            }
            int timeoutMs = (int) Math.max(1, Math.min(attemptMs, leftMs()));
            ReadPartitionKeyRequest request = ReadPartitionKeyRequest.newBuilder()
                    .setTopicId(ByteString.copyFrom(topic.id().toBytes()))
                    .setPartition(partition.partition())
                    .setLeaderEpoch(partition.leaderEpoch())
                    .setQuery(query.toBuilder()
                            .setLatestOnly(query.getLatestOnly() || empty != null)
                            .setTimeoutMs(Math.max(1, timeoutMs * 9 / 10)))
                    .build();
            attemptMs = Math.min(2 * attemptMs, GatewayLimits.TIMEOUT_DEFAULT_MS);
            here.net().call(leader, Rpc.READ_PARTITION_KEY, request, timeoutMs, here.loop(), this);
        }

        @Override
        public void onReply(ReadPartitionKeyResponse reply) {
            if (reply.hasResult()) {
                onResult(reply.getResult());
            } else {
                onFailed(Failures.of(reply.getError()));
            }
        }

        private void onResult(ReadKeyResponse found) {
            if (empty != null && found.getRecordsCount() > 0) {
                result.completeExceptionally(
                        new LograftException(
                                ErrorCode.INVALID_REQUEST,
                                "the key has no record in its partition " + empty.getPartition()
                                        + ", but has some in partition " + librdkafkaPartition
                                        + ", where librdkafka puts it by default; name the partition in the request, and set partitioner=murmur2_random in the producers of new topics"));
            } else if (empty != null) {
                result.complete(empty);
            } else if (found.getRecordsCount() > 0
                    || query.hasPartition()
                    || query.getFromOffset() > 0
                    || found.getPartition() == librdkafkaPartition) {
                result.complete(found);
            } else {
                empty = found;
                attempt();
            }
        }

        @Override
        public void onFailure(Closed cause) {
            here.metadata().hedge();
            onFailed(Failures.of(cause));
        }

        @Override
        public void onFailed(LograftException why) {
            // A leader's own reason says more than the timeout of the last attempt.
            lastSeen = why.code() == ErrorCode.TIMED_OUT && !lastSeen.isEmpty()
                    ? lastSeen
                    : String.valueOf(why.getMessage());
            long pauseMs = BACKOFF.delayMs(++failures, here.rng());
            if (!why.code().retriable() || here.metadata().isClosed()) {
                result.completeExceptionally(why);
            } else if (pauseMs >= leftMs()) {
                result.completeExceptionally(new LograftException(
                        ErrorCode.TIMED_OUT,
                        "the key could not be read in time (last seen: " + lastSeen + "); repeat the request"));
            } else {
                here.loop().schedule(pauseMs, this::attempt);
            }
        }

        private long leftMs() {
            return deadlineMs - here.loop().clock().monotonicMs();
        }
    }
}
