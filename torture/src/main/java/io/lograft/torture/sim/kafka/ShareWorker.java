package io.lograft.torture.sim.kafka;

import io.lograft.torture.queue.QueueHistory;
import io.lograft.torture.queue.QueueHistory.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;

/** A share consumer's session with one broker. Its acknowledgements travel with the next fetch. It relies on other workers to be the group's members. */
public final class ShareWorker {
    private static final int WAIT_MS = 300;

    private final ClientHost host;
    private final ClusterView cluster;
    private final int broker;
    private final String group;
    private final QueueHistory history;
    private final Function<Place, AcknowledgeType> choice;

    private ShareWorker(
            ClientHost host,
            ClusterView cluster,
            int broker,
            String group,
            QueueHistory history,
            Function<Place, AcknowledgeType> choice) {
        this.host = host;
        this.cluster = cluster;
        this.broker = broker;
        this.group = group;
        this.history = history;
        this.choice = choice;
    }

    /** Starts a session with each broker. For {@code RENEW} it sends nothing, and continues fetching while the lock expires. */
    public static void start(
            ClientHost host,
            int brokers,
            String topic,
            String group,
            QueueHistory history,
            Function<Place, AcknowledgeType> choice) {
        ClusterView cluster = new ClusterView(host, List.of(topic));
        host.loop().execute(cluster::start);
        for (int broker = 1; broker <= brokers; broker++) {
            new ShareWorker(host, cluster, broker, group, history, choice).openLater();
        }
    }

    private void openLater() {
        host.loop().schedule(ClusterView.BACKOFF_MS, () -> fetch(host.connect(broker), 0, List.of()));
    }

    private void fetch(BrokerConnection connection, int epoch, List<Place> held) {
        if (connection.isClosed()) {
            openLater();
            return;
        }
        var request = new ShareFetchRequestData()
                .setGroupId(group)
                .setMemberId(new Uuid(1, broker).toString())
                .setShareSessionEpoch(epoch)
                .setMaxWaitMs(WAIT_MS)
                .setMaxBytes(1 << 20)
                .setMaxRecords(3)
                .setBatchSize(3);
        Map<Integer, List<Runnable>> decisions = new TreeMap<>();
        for (Route route : cluster.routes()) {
            var partition = new ShareFetchRequestData.FetchPartition()
                    .setPartitionIndex(route.name().partition());
            for (Place place : held.stream()
                    .filter(one -> one.partition() == route.name().partition())
                    .toList()) {
                AcknowledgeType type = choice.apply(place);
                if (type == AcknowledgeType.RENEW) {
                    continue;
                }
                partition
                        .acknowledgementBatches()
                        .add(new ShareFetchRequestData.AcknowledgementBatch()
                                .setFirstOffset(place.offset())
                                .setLastOffset(place.offset())
                                .setAcknowledgeTypes(List.of(type.id)));
                if (type != AcknowledgeType.RELEASE) {
                    decisions
                            .computeIfAbsent(place.partition(), first -> new ArrayList<>())
                            .add(history.onDecision(place, type == AcknowledgeType.ACCEPT));
                }
            }
            if (route.leader() == broker || !partition.acknowledgementBatches().isEmpty()) {
                if (request.topics().isEmpty()) {
                    request.topics().add(new ShareFetchRequestData.FetchTopic().setTopicId(route.topicId()));
                }
                request.topics().iterator().next().partitions().add(partition);
            }
        }
        Consumer<Place> onDelivery = history.onFetch();
        connection.send(
                request,
                ShareFetchResponseData.class,
                response -> onResponse(connection, epoch, decisions, onDelivery, response),
                this::openLater);
    }

    private void onResponse(
            BrokerConnection connection,
            int epoch,
            Map<Integer, List<Runnable>> decisions,
            Consumer<Place> onDelivery,
            ShareFetchResponseData response) {
        if (response.errorCode() != Errors.NONE.code()) {
            host.requireRetriable(Errors.forCode(response.errorCode()), "a share fetch");
            connection.close();
            openLater();
            return;
        }
        List<Place> held = new ArrayList<>();
        response.responses()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    if (partition.acknowledgeErrorCode() == Errors.NONE.code()) {
                        decisions
                                .getOrDefault(partition.partitionIndex(), List.of())
                                .forEach(Runnable::run);
                    }
                    if (partition.errorCode() != Errors.NONE.code()) {
                        host.requireRetriable(Errors.forCode(partition.errorCode()), "a share fetch");
                        cluster.refresh();
                    }
                    partition
                            .acquiredRecords()
                            .forEach(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                                    .forEach(offset -> held.add(new Place(partition.partitionIndex(), offset))));
                }));
        held.forEach(onDelivery);
        host.loop().schedule(host.rng().between(1, ClusterView.BACKOFF_MS), () -> fetch(connection, epoch + 1, held));
    }
}
