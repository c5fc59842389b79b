package io.lograft.dataplane.api;

import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.v1.ActiveProducer;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that this node leads, for cluster links. From any thread. Futures complete on the partition's loop, and fail with a
 * {@link LograftException}, for example if the node does not lead it in that epoch.
 */
@NullMarked
public interface MirrorLogs {
    /**
     * Where a log stands.
     *
     * @param writable whether it takes appends now
     * @param open its open transactions
     * @param lastBatch null if it has none, or it was not asked for
     */
    record Position(
            long start,
            long highWatermark,
            long end,
            boolean writable,
            List<ActiveProducer> open,
            @Nullable ByteBuffer lastBatch) {}

    /** With {@code forAppends}, also opens the log and reads its last batch. */
    CompletableFuture<Position> describe(TopicIdPartition id, int leaderEpoch, boolean forAppends);

    /** Appends batches that are stamped with this epoch and begin at the log's end. Completes when they are committed. */
    CompletableFuture<Void> append(TopicIdPartition id, int leaderEpoch, ByteBuffer batches);

    /** Moves the log's start, at most to its high watermark. Returns the start. */
    CompletableFuture<Long> advanceStart(TopicIdPartition id, int leaderEpoch, long offset);
}
