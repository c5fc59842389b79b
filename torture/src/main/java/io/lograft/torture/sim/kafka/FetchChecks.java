package io.lograft.torture.sim.kafka;

import io.lograft.proto.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;

/** Holds the responses of one fetch session against what its broker had when each request was sent. */
final class FetchChecks {
    /** A full response serves the partitions in turn, and a broker that is short of memory may serve none. */
    private static final int OMISSIONS_MAX = 12;

    /** A partition of the session. The bounds are null if the broker did not lead it. */
    record Wanted(Route route, long offset, LogFacts.@Nullable Bounds bounds) {}

    private final ClientHost host;
    private final LogFacts facts;
    private final FetchSettings settings;
    private final Map<TopicPartition, LogFacts.Bounds> reported = new HashMap<>();
    private final Map<TopicPartition, Integer> omissions = new HashMap<>();

    FetchChecks(ClientHost host, LogFacts facts, FetchSettings settings) {
        this.host = host;
        this.facts = facts;
        this.settings = settings;
    }

    static List<RecordBatch> batchesOf(PartitionData data) {
        ByteBuffer bytes = ((MemoryRecords) FetchResponse.recordsOrFail(data)).buffer();
        List<RecordBatch> batches = new ArrayList<>();
        for (int at = bytes.position(); RecordBatch.isComplete(bytes, at); at += RecordBatch.sizeAt(bytes, at)) {
            batches.add(new RecordBatch().wrap(bytes, at));
        }
        return batches;
    }

    void check(Map<TopicPartition, Wanted> session, Map<TopicPartition, PartitionData> response, long tookMs) {
        omissions.keySet().retainAll(session.keySet());
        reported.keySet().retainAll(session.keySet());
        session.forEach((name, wanted) -> {
            PartitionData data = response.get(name);
            if (data != null && data.errorCode() == Errors.NONE.code() && !FetchResponse.isPreferredReplica(data)) {
                checkBounds(wanted, data);
                reported.put(
                        name,
                        new LogFacts.Bounds(data.highWatermark(), data.lastStableOffset(), data.logStartOffset()));
            }
            checkServed(wanted, data);
        });
        checkSizes(response.values());
        if (!session.isEmpty()
                && response.values().stream().noneMatch(FetchChecks::isServed)
                && tookMs < settings.maxWaitMs() - 1) {
            throw host.violated(
                    "FetchKeepsLimits", "no records and no error after " + tookMs + " ms, with " + settings);
        }
    }

    private static boolean isServed(PartitionData data) {
        return data.errorCode() != Errors.NONE.code()
                || FetchResponse.recordsSize(data) > 0
                || FetchResponse.isPreferredReplica(data);
    }

    private void checkBounds(Wanted wanted, PartitionData data) {
        long readEnd = batchesOf(data).stream()
                .mapToLong(RecordBatch::nextOffset)
                .max()
                .orElse(0);
        long committed = facts.end(wanted.route().id());
        if (readEnd > (settings.readCommitted() ? data.lastStableOffset() : data.highWatermark())
                || data.lastStableOffset() > data.highWatermark()
                || data.logStartOffset() < 0
                || data.highWatermark() > committed) {
            throw host.violated(
                    "FetchBoundsHold",
                    wanted + " was read to " + readEnd + " and is committed to " + committed + ": " + data);
        }
    }

    private void checkServed(Wanted wanted, @Nullable PartitionData data) {
        TopicPartition name = wanted.route().name();
        LogFacts.Bounds had = wanted.bounds();
        LogFacts.Bounds received = reported.get(name);
        boolean owed = had != null
                && (data == null || !isServed(data))
                && (received == null
                        || received.highWatermark() < had.highWatermark()
                        || received.logStartOffset() < had.logStartOffset()
                        || hasBatches(wanted, had));
        if (!owed) {
            omissions.remove(name);
        } else if (omissions.merge(name, 1, Integer::sum) > OMISSIONS_MAX) {
            throw host.violated(
                    "FetchHidesNothing",
                    OMISSIONS_MAX + " responses had no records for " + wanted + ", and the last bounds in them were "
                            + received);
        }
    }

    /** A restarted leader's high watermark can lie inside an empty batch, which is served only when it has moved on. */
    private boolean hasBatches(Wanted wanted, LogFacts.Bounds had) {
        long bound = settings.readCommitted() ? had.lastStableOffset() : had.highWatermark();
        Route route = wanted.route();
        boolean stale = had.highWatermark() < facts.end(route.id());
        return wanted.offset() < bound
                && !(stale && facts.isOneGap(route.leader(), route.name().topic(), route.id(), wanted.offset(), bound));
    }

    /** Only a single batch may exceed a limit (KIP-74). */
    private void checkSizes(Collection<PartitionData> response) {
        List<PartitionData> withRecords = response.stream()
                .filter(data -> batchesOf(data).stream().anyMatch(batch -> batch.recordCount() > 0))
                .toList();
        List<Integer> bytes =
                withRecords.stream().map(FetchResponse::recordsSize).toList();
        List<PartitionData> oversized = withRecords.stream()
                .filter(data -> FetchResponse.recordsSize(data) > settings.partitionMaxBytes())
                .toList();
        boolean overfull = bytes.stream().mapToInt(Integer::intValue).sum() > settings.maxBytes();
        if ((overfull ? withRecords : oversized)
                        .stream().mapToInt(data -> batchesOf(data).size()).sum()
                > 1) {
            throw host.violated("FetchKeepsLimits", "the bytes of the partitions are " + bytes + ", with " + settings);
        }
    }
}
