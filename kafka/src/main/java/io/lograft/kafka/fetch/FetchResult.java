package io.lograft.kafka.fetch;

import io.lograft.base.Address;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.kafka.wire.StoredBatches;
import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** What one fetch request has read, and its response. Owned by the connection's loop. */
final class FetchResult {
    private static final int FIRST_STORAGE_ERROR_VERSION = 6;
    private static final int FIRST_HINT_VERSION = 16;

    /** The result for one partition. */
    static final class Part {
        final PartitionData data = new PartitionData();
        final List<ByteBuffer> batches = new ArrayList<>();
        int bytes;
        long nextOffset;

        /** The last batch that was compacted away or aborted. It is sent only if no records follow, to move the consumer to the end. */
        @Nullable
        ByteBuffer emptyBatch;

        /** Whether the partition failed or diverged. */
        boolean ended;

        Part(long offset) {
            this.nextOffset = offset;
        }
    }

    private final KafkaRequest request;
    private final boolean readCommitted;
    private final @Nullable Set<SessionPartition> listed;
    private final Map<SessionPartition, Part> parts = new LinkedHashMap<>();
    private final FetchResponseData response;

    /** {@code listed} are the partitions of a full request, and null for an incremental one. */
    FetchResult(KafkaRequest request, boolean readCommitted, int sessionId, @Nullable Set<SessionPartition> listed) {
        this.request = request;
        this.readCommitted = readCommitted;
        this.listed = listed;
        this.response = new FetchResponseData().setSessionId(sessionId);
    }

    boolean readCommitted() {
        return readCommitted;
    }

    Part part(SessionPartition partition) {
        return parts.computeIfAbsent(partition, absent -> new Part(partition.wanted.fetchOffset()));
    }

    /** The partitions that were read beyond the client's offset, or have ended. */
    List<SessionPartition> moved() {
        return parts.entrySet().stream()
                .filter(entry -> entry.getValue().ended
                        || entry.getValue().nextOffset != entry.getKey().wanted.fetchOffset())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Drops leading batches without records: some clients fetch the same offset forever if a response has nothing else. */
    static List<ByteBuffer> skipEmpty(List<ByteBuffer> buffers, Part part) {
        RecordBatch batch = new RecordBatch();
        for (int i = 0; i < buffers.size(); i++) {
            ByteBuffer buffer = buffers.get(i);
            for (int at = buffer.position(); at < buffer.limit(); at = batch.endPosition()) {
                if (batch.wrap(buffer, at).recordCount() > 0) {
                    List<ByteBuffer> rest = new ArrayList<>(buffers.subList(i, buffers.size()));
                    rest.set(0, buffer.duplicate().position(at));
                    return rest;
                }
            }
        }
        part.emptyBatch =
                ByteBuffer.allocate(batch.sizeInBytes()).put(0, batch.buffer(), batch.position(), batch.sizeInBytes());
        return List.of();
    }

    /** Records that were read before the error are still returned; the next request meets the error again. */
    void fail(SessionPartition partition, Errors error, LeaderHint leader) {
        Part part = part(partition);
        part.ended = true;
        if (part.bytes > 0) {
            return;
        }
        part.emptyBatch = null;
        boolean unknownToClient =
                error == Errors.KAFKA_STORAGE_ERROR && request.version() < FIRST_STORAGE_ERROR_VERSION;
        part.data.setErrorCode(request.error(unknownToClient ? Errors.NOT_LEADER_OR_FOLLOWER : error));
        Address address = leader.clientAddress();
        boolean moved = error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.FENCED_LEADER_EPOCH;
        if (moved && address != null && request.version() >= FIRST_HINT_VERSION) {
            part.data.currentLeader().setLeaderId(leader.leader()).setLeaderEpoch(leader.leaderEpoch());
            if (response.nodeEndpoints().find(leader.leader()) == null) {
                response.nodeEndpoints()
                        .add(new NodeEndpoint()
                                .setNodeId(leader.leader())
                                .setHost(address.host())
                                .setPort(address.port())
                                .setRack(request.rackOf(leader.leader())));
            }
        }
    }

    /** Names the broker at which the consumer shall continue. */
    void redirect(SessionPartition partition, int broker) {
        Part part = part(partition);
        part.ended = true;
        // Some clients drop the records of a response that redirects.
        if (part.bytes == 0) {
            part.emptyBatch = null;
            part.data.setPreferredReadReplica(broker);
        }
    }

    /**
     * Whether a follower's refusal is better sent as a redirect. After the error, several clients stay at the follower for minutes, unless
     * the leader epoch has changed.
     */
    static boolean needsRedirect(SessionPartition partition, Errors error, LeaderHint leader) {
        int epoch = partition.wanted.currentLeaderEpoch();
        return (error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.KAFKA_STORAGE_ERROR)
                && leader.leader() >= 0
                && (epoch == -1 || epoch == leader.leaderEpoch());
    }

    void diverge(SessionPartition partition, long endOffset) {
        Part part = part(partition);
        part.ended = true;
        part.data.divergingEpoch().setEpoch(partition.wanted.lastFetchedEpoch()).setEndOffset(endOffset);
    }

    FetchResponseData build() {
        Map<TopicRef, FetchableTopicResponse> topics = new LinkedHashMap<>();
        for (SessionPartition partition : listed != null ? listed : parts.keySet()) {
            Part part = part(partition);
            if (part.bytes == 0 && part.emptyBatch != null) {
                part.batches.add(part.emptyBatch);
                part.bytes = part.emptyBatch.remaining();
            }
            if (listed != null || partition.changed || part.ended || part.bytes > 0) {
                topics.computeIfAbsent(
                                partition.key.topic(),
                                topic -> new FetchableTopicResponse()
                                        .setTopic(topic.name())
                                        .setTopicId(topic.id()))
                        .partitions()
                        .add(complete(partition, part));
                partition.changed = part.ended;
            }
        }
        return response.setResponses(List.copyOf(topics.values()));
    }

    private PartitionData complete(SessionPartition partition, Part part) {
        boolean failed = part.data.errorCode() != Errors.NONE.code();
        long highWatermark = failed ? -1 : partition.highWatermark;
        return part.data
                .setPartitionIndex(partition.key.index())
                .setHighWatermark(highWatermark)
                .setLastStableOffset(failed ? -1 : partition.lastStableOffset)
                .setLogStartOffset(failed ? -1 : partition.logStartOffset)
                .setAbortedTransactions(readCommitted ? List.of() : null)
                .setRecords(new StoredBatches(part.batches, part.bytes));
    }
}
