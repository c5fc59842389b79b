package io.lograft.server.metrics;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.ReplicaFigures;
import io.lograft.dataplane.api.TopicTraffic;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * This node's replicas, by topic and, if wanted, one by one; looked at before each page. Owned by the HTTP thread.
 */
public final class ReplicaMetrics {
    private static final double MS_PER_SECOND = 1_000;

    private final DataPlane dataPlane;
    private final EventLoop http;
    private final BooleanSupplier hasController;
    private final TopicSettings settings;
    private List<ReplicaFigures> replicas = List.of();
    private Map<String, TopicFigures> topics = Map.of();
    private int leftOut;

    /** @param http the loop on which pages are made */
    public ReplicaMetrics(DataPlane dataPlane, EventLoop http, TopicSettings settings, BooleanSupplier hasController) {
        this.hasController = hasController;
        this.dataPlane = dataPlane;
        this.http = http;
        this.settings = settings;
    }

    /** Binds all of them. */
    public void bindTo(NodeMetrics metrics) {
        metrics.gatherFirst(done -> dataPlane.lookAtReplicas(found -> http.execute(() -> {
            show(found, dataPlane.metrics().topics());
            done.run();
        })));
        metrics.bind(Metric.LOG_SIZE, () -> sum(replica -> replica.size().bytes()));
        metrics.bind(Metric.SEGMENTS, () -> sum(replica -> replica.size().segments()));
        metrics.bind(Metric.REPLICATION_LAG_RECORDS, () -> greatestLag().records());
        metrics.bindAll(
                Metric.REPLICATION_LAG_SECONDS, into -> into.value(greatestLag().ms() / MS_PER_SECOND));
        metrics.bind(Metric.TOPICS_LEFT_OUT, () -> leftOut);
        metrics.bindAll(Metric.TRANSACTION_AGE, into -> into.value(oldestTransactionMs() / MS_PER_SECOND));
        bindTraffic(metrics);
        bindTopics(metrics);
        if (settings.partitions()) {
            bindPartitions(metrics);
        }
    }

    private void bindTraffic(NodeMetrics metrics) {
        traffic(metrics, Metric.TOPIC_PRODUCED_BYTES, TopicTraffic::producedBytes);
        traffic(metrics, Metric.TOPIC_PRODUCED_RECORDS, TopicTraffic::producedRecords);
        traffic(metrics, Metric.TOPIC_FETCHED_BYTES, TopicTraffic::fetchedBytes);
        traffic(metrics, Metric.TOPIC_FETCHED_RECORDS, TopicTraffic::fetchedRecords);
        traffic(metrics, Metric.TOPIC_FETCHES_BELOW_START, TopicTraffic::fetchesBelowStart);
    }

    private void traffic(NodeMetrics metrics, Metric metric, ToLongFunction<TopicTraffic> figure) {
        metrics.bindAll(
                metric, into -> topics.forEach((name, topic) -> into.value(figure.applyAsLong(topic.traffic), name)));
    }

    private void bindTopics(NodeMetrics metrics) {
        metrics.bindAll(Metric.TOPIC_SIZE, into -> topics.forEach((name, topic) -> into.value(topic.sizeBytes, name)));
        metrics.bindAll(Metric.TOPIC_LEADERS, into -> topics.forEach((name, topic) -> into.value(topic.leaders, name)));
        ledTopics(metrics, Metric.TOPIC_IN_SYNC, topic -> topic.inSync);
        ledTopics(metrics, Metric.TOPIC_UNDER_REPLICATED, topic -> topic.underReplicated);
        ledTopics(metrics, Metric.TOPIC_LAG_RECORDS, topic -> topic.lag.records());
        ledTopics(metrics, Metric.TOPIC_LAG_SECONDS, topic -> topic.lag.ms() / MS_PER_SECOND);
    }

    /** Of topics that this node leads a partition of: others know better of the rest. */
    private void ledTopics(NodeMetrics metrics, Metric metric, ToDoubleFunction<TopicFigures> figure) {
        metrics.bindAll(
                metric,
                into -> topics.forEach((name, topic) -> {
                    if (topic.leaders > 0 && hasController.getAsBoolean()) {
                        into.value(figure.applyAsDouble(topic), name);
                    }
                }));
    }

    private void bindPartitions(NodeMetrics metrics) {
        partitions(metrics, Metric.PARTITION_END_OFFSET, false, ReplicaFigures::endOffset);
        partitions(
                metrics, Metric.PARTITION_SIZE, false, replica -> replica.size().bytes());
        partitions(metrics, Metric.PARTITION_IN_SYNC, true, ReplicaFigures::inSync);
        partitions(
                metrics,
                Metric.PARTITION_LAG_RECORDS,
                true,
                replica -> replica.lag().records());
    }

    private void partitions(
            NodeMetrics metrics, Metric metric, boolean ledOnly, ToLongFunction<ReplicaFigures> figure) {
        metrics.bindAll(metric, into -> {
            for (ReplicaFigures replica : replicas) {
                String topic = replica.partition().topic();
                if (topics.containsKey(topic) && (replica.leading() || !ledOnly)) {
                    into.value(
                            figure.applyAsLong(replica),
                            topic,
                            Integer.toString(replica.partition().partition()));
                }
            }
        });
    }

    private void show(List<ReplicaFigures> found, List<TopicTraffic> traffic) {
        TreeMap<String, TopicFigures> byName = new TreeMap<>();
        traffic.forEach(each -> byName.computeIfAbsent(each.topic(), fresh -> new TopicFigures()).traffic = each);
        leftOut = Math.max(0, byName.size() - settings.topicsMax());
        for (int i = 0; i < leftOut; i++) {
            byName.pollLastEntry();
        }
        for (ReplicaFigures replica : found) {
            TopicFigures topic = byName.get(replica.partition().topic());
            if (topic != null) {
                topic.add(replica);
            }
        }
        replicas = found;
        topics = byName;
    }

    private long sum(ToLongFunction<ReplicaFigures> figure) {
        return replicas.stream().mapToLong(figure).sum();
    }

    private ReplicaFigures.Lag greatestLag() {
        return replicas.stream().map(ReplicaFigures::lag).reduce(ReplicaFigures.Lag.NONE, ReplicaFigures.Lag::max);
    }

    private long oldestTransactionMs() {
        long nowMs = http.clock().wallMs();
        return replicas.stream()
                .map(ReplicaFigures::oldestTransaction)
                .filter(Objects::nonNull)
                .mapToLong(open -> nowMs - open.getTransactionStartedAtMs())
                .reduce(0, Math::max);
    }
}
