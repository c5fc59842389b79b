package io.lograft.dataplane;

import io.lograft.base.EventLoop;
import io.lograft.base.NetServer;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.Acks;
import io.lograft.dataplane.api.CatchUpLimits;
import io.lograft.dataplane.api.DataPlaneMetrics;
import io.lograft.dataplane.api.DeleteReply;
import io.lograft.dataplane.api.FetchSubscription;
import io.lograft.dataplane.api.KeyReply;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.MetadataUpdate;
import io.lograft.dataplane.api.OffsetQuery;
import io.lograft.dataplane.api.OffsetReply;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.ReplicaFigures;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.v1.ActiveProducer;
import io.lograft.proto.v1.ReadKeyRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One node's replicas: takes metadata, appends, reads, replicates to and from other nodes. Every method may be called
 * from any thread and never blocks; callbacks run on the partition's loop, and before the method returns if the caller
 * runs on that loop.
 */
public interface DataPlane {
    /** Takes a step of metadata. From one thread (or in an order of its own), with growing versions. */
    void apply(MetadataUpdate update);

    /** Limits how fast this node, as a leader, sends to replicas that are not in sync. At first there is no limit. From any thread. */
    void throttleCatchUp(CatchUpLimits limits);

    /**
     * Appends one batch to a partition that this node leads.
     *
     * @param leaderEpoch the epoch that the client believes in
     * @param timeoutMs how long to wait for {@code acks}, then {@code UNKNOWN_OUTCOME}; 1 or more
     * @param batch array-backed, one record batch; belongs to the data plane from now on
     * @param reply a {@code TransactionalProduce} if the batch may be transactional
     */
    void produce(TopicIdPartition id, int leaderEpoch, Acks acks, long timeoutMs, ByteBuffer batch, ProduceReply reply);

    /**
     * Subscribes to a partition that this node leads. Whatever is wrong with the request is told to the first read.
     *
     * @param leaderEpoch the epoch that the client believes in
     * @param offset first offset wanted
     * @param lastEpoch epoch of the last record that the client consumed, -1 if none: if this log diverged from it, the
     *     subscription ends with {@code DIVERGED} (KIP-320)
     * @param readCommitted stops at the last stable offset, and replaces aborted batches by empty ones
     */
    FetchSubscription subscribe(
            TopicIdPartition id, int leaderEpoch, long offset, int lastEpoch, boolean readCommitted);

    /** As above, up to the high watermark. */
    default FetchSubscription subscribe(TopicIdPartition id, int leaderEpoch, long offset, int lastEpoch) {
        return subscribe(id, leaderEpoch, offset, lastEpoch, false);
    }

    /** As {@link #subscribe}, but also served while this node is an in-sync follower. A follower's only refusals are retriable. */
    FetchSubscription subscribeInSync(
            TopicIdPartition id, int leaderEpoch, long offset, int lastEpoch, boolean readCommitted);

    int brokerId();

    /** The loop that owns the partition, whether it has a replica here or not. */
    EventLoop loopOf(TopicIdPartition id);

    /** Ends a transaction in a partition that this node leads, and answers when the marker is committed. Idempotent. */
    void writeMarker(TopicIdPartition id, Marker marker, ProduceReply reply);

    /** Answers with nothing if this node does not lead the partition. */
    void describeProducers(TopicIdPartition id, int countMax, Consumer<Optional<List<ActiveProducer>>> reply);

    /** The transactional ids that this node coordinates. */
    TransactionCoordinator transactions();

    /** Looks up an offset in a partition that this node leads. */
    void listOffset(TopicIdPartition id, int leaderEpoch, OffsetQuery query, OffsetReply reply);

    /**
     * Deletes the records of a partition that this node leads below an offset.
     *
     * @param beforeOffset at most the high watermark; -1 for the high watermark
     */
    void deleteRecords(TopicIdPartition id, int leaderEpoch, long beforeOffset, DeleteReply reply);

    /** Reads one key's committed records in a partition that this node leads. The query has a limit and a timeout. */
    void readKey(TopicIdPartition id, int leaderEpoch, ReadKeyRequest query, KeyReply reply);

    /** Who leads a partition that has a replica here; {@link LeaderHint#UNKNOWN} for any other. */
    LeaderHint leaderOf(TopicIdPartition id);

    /** The consumer groups that this node coordinates. */
    GroupCoordinator groups();

    /** Registers the answering side of replication with the server of the node port, before it is started. */
    void serveReplication(NetServer server);

    /** Figures for the metrics page. */
    DataPlaneMetrics metrics();

    /** Looks at every replica on this node; answers on a data loop, or never once the node stops. */
    void lookAtReplicas(Consumer<List<ReplicaFigures>> reply);

    /**
     * Stops in good order: refuses new work with {@code SHUTTING_DOWN}, waits at most {@code drainMs} for what is
     * unacknowledged, ends all links, closes all logs, then calls {@code done} (on any thread).
     */
    void stop(long drainMs, Runnable done);
}
