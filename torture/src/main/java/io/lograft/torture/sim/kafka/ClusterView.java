package io.lograft.torture.sim.kafka;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;

/** The metadata of one producer or consumer, and its connection to each broker. A leader epoch never goes back. */
final class ClusterView {
    static final long BACKOFF_MS = 50;
    private static final long METADATA_MAX_AGE_MS = 2_000;

    private final ClientHost host;
    private final List<String> topics;
    private final Map<TopicPartition, Route> routes = new LinkedHashMap<>();
    private final Map<Integer, BrokerConnection> connections = new TreeMap<>();
    private boolean refreshing;

    ClusterView(ClientHost host, List<String> topics) {
        this.host = host;
        this.topics = topics;
    }

    /** Refreshes now and periodically. */
    void start() {
        refresh();
        host.loop().schedule(METADATA_MAX_AGE_MS, this::start);
    }

    List<Route> routes() {
        return List.copyOf(routes.values());
    }

    BrokerConnection connection(int broker) {
        return connections.compute(broker, (id, open) -> open == null || open.isClosed() ? host.connect(id) : open);
    }

    /** The request shares its connection with the client's others. */
    void refresh() {
        if (refreshing) {
            return;
        }
        refreshing = true;
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(false);
        topics.forEach(topic -> request.topics().add(new MetadataRequestTopic().setName(topic)));
        host.loop()
                .schedule(
                        BACKOFF_MS,
                        () -> connection(host.anyBroker())
                                .send(request, MetadataResponseData.class, this::onMetadata, () -> {
                                    refreshing = false;
                                    refresh();
                                }));
    }

    private void onMetadata(MetadataResponseData response) {
        refreshing = false;
        for (var topic : response.topics()) {
            if (topic.errorCode() != Errors.NONE.code()) {
                host.requireRetriable(Errors.forCode(topic.errorCode()), "the metadata of " + topic.name());
                routes.keySet().removeIf(partition -> partition.topic().equals(topic.name()));
                refresh();
            }
            topic.partitions()
                    .forEach(partition -> update(new Route(
                            new TopicPartition(topic.name(), partition.partitionIndex()),
                            topic.topicId(),
                            partition.leaderId(),
                            partition.leaderEpoch())));
        }
        if (routes.values().stream().anyMatch(route -> route.leader() < 0)) {
            refresh();
        }
    }

    /** Takes the leader that an error response names (KIP-951), if it names one, and refreshes. */
    void onError(Route used, int leader, int leaderEpoch) {
        Route known = routes.get(used.name());
        if (leader >= 0
                && known != null
                && known.topicId().equals(used.topicId())
                && leaderEpoch > known.leaderEpoch()) {
            update(new Route(used.name(), used.topicId(), leader, leaderEpoch));
        }
        refresh();
    }

    private void update(Route reported) {
        routes.merge(
                reported.name(),
                reported,
                (known, next) -> known.topicId().equals(next.topicId()) && next.leaderEpoch() < known.leaderEpoch()
                        ? known
                        : next);
    }
}
