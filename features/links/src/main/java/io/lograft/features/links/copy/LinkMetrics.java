package io.lograft.features.links.copy;

import io.lograft.features.api.monitoring.MetricDefinition;
import io.lograft.features.api.monitoring.MetricGroup;
import io.lograft.features.api.monitoring.MetricSink;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The metrics of cluster links. */
public final class LinkMetrics {
    private static final MetricDefinition LAG_RECORDS = MetricDefinition.gauge(
            "lograft_link_lag_records",
            "Offsets that the source is known to have beyond the copy. Omitted if none are known, and the link is paused or the source does not answer.",
            "link",
            "topic");
    private static final MetricDefinition LAG_SECONDS = MetricDefinition.gauge(
            "lograft_link_lag_seconds",
            "Time since the slowest partition last had all that the source had. It also grows while the source is unreachable.",
            "link",
            "topic");
    private static final MetricDefinition BYTES = MetricDefinition.counter(
            "lograft_link_copied_bytes_total", "Bytes of batches that were copied and committed.", "link");
    private static final MetricDefinition STOPPED = MetricDefinition.gauge(
            "lograft_link_stopped_partitions",
            "Partitions that have stopped, because they may differ from the source.",
            "link");
    private static final MetricDefinition PROBLEMS = MetricDefinition.gauge(
            "lograft_link_problems",
            "Problems with following topics, settings, group offsets, ACLs or schemas.",
            "link");
    private static final MetricDefinition MISSED = MetricDefinition.counter(
            "lograft_link_missed_offsets_total", "Offsets that the source deleted before they were copied.", "link");
    private static final MetricDefinition PAUSED =
            MetricDefinition.gauge("lograft_link_paused", "1 while the link is paused.", "link");

    public static final MetricGroup GROUP = new MetricGroup(
            "Cluster links",
            "Each broker reports the mirrored partitions that it leads.",
            List.of(LAG_RECORDS, LAG_SECONDS, BYTES, STOPPED, PROBLEMS, MISSED, PAUSED));

    private final MetricSink sink;
    private final Supplier<List<LinkSample>> links;

    LinkMetrics(MetricSink sink, Supplier<List<LinkSample>> links) {
        this.sink = sink;
        this.links = links;
    }

    void bind() {
        bind(PAUSED, link -> link.paused() ? 1 : 0);
        bind(STOPPED, LinkSample::stoppedPartitions);
        bind(PROBLEMS, link -> link.problems().size());
        bind(MISSED, LinkSample::missedOffsets);
        bind(BYTES, LinkSample::copiedBytes);
        bindLag(LAG_RECORDS, LinkSample.Lag::records, lag -> lag.records() > 0 || !lag.unknown());
        bindLag(LAG_SECONDS, lag -> lag.ms() / 1e3, lag -> true);
    }

    private void bind(MetricDefinition metric, ToDoubleFunction<LinkSample> value) {
        sink.bindAll(metric, into -> links.get().forEach(link -> into.value(value.applyAsDouble(link), link.link())));
    }

    private void bindLag(
            MetricDefinition metric, ToDoubleFunction<LinkSample.Lag> value, Predicate<LinkSample.Lag> shown) {
        sink.bindAll(
                metric,
                into -> links.get()
                        .forEach(link -> link.topics().forEach((topic, lag) -> {
                            if (shown.test(lag)) {
                                into.value(value.applyAsDouble(lag), link.link(), topic);
                            }
                        })));
    }
}
