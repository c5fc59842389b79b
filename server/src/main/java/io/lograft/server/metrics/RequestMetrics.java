package io.lograft.server.metrics;

import io.lograft.base.ErrorCode;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.RequestListener;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Requests by kind: how many, how long, how they failed, and the bytes of batches. Thread-safe. */
public final class RequestMetrics implements RequestListener {
    private final RequestStats<RequestKind, ErrorCode> stats =
            new RequestStats<>(List.of(RequestKind.values()), ErrorCode.NONE);
    private final LongAdder producedBytes = new LongAdder();
    private final LongAdder fetchedBytes = new LongAdder();
    private final LongAdder publishedBytes = new LongAdder();
    private final LongAdder deliveredBytes = new LongAdder();

    RequestMetrics(NodeMetrics metrics) {
        stats.bindTo(metrics, Metric.REQUESTS, Metric.REQUEST_ERRORS);
        metrics.bind(Metric.RECEIVED_BYTES, producedBytes::sum);
        metrics.bind(Metric.SENT_BYTES, fetchedBytes::sum);
        metrics.bind(Metric.PUBLISHED_BYTES, publishedBytes::sum);
        metrics.bind(Metric.DELIVERED_BYTES, deliveredBytes::sum);
    }

    /** The members that were refused because their group or the group state was full. */
    public long refusedMembers() {
        return stats.count(RequestKind.JOIN_GROUP, ErrorCode.THROTTLED);
    }

    /** The requests for topics or partitions that were refused for their number. */
    public long refusedPartitions() {
        return stats.count(RequestKind.CREATE_TOPIC, ErrorCode.INVALID_PARTITIONS)
                + stats.count(RequestKind.ADD_PARTITIONS, ErrorCode.INVALID_PARTITIONS);
    }

    @Override
    public void onAnswered(RequestKind kind, long latencyNs, ErrorCode error) {
        stats.record(kind, latencyNs, error);
    }

    @Override
    public void onBytes(RequestKind kind, long bytes) {
        switch (kind) {
            case PRODUCE -> producedBytes.add(bytes);
            case FETCH -> fetchedBytes.add(bytes);
            case PUBLISH -> publishedBytes.add(bytes);
            case SUBSCRIBE -> deliveredBytes.add(bytes);
            default -> throw new IllegalArgumentException("bytes of " + kind + " are not counted");
        }
    }
}
