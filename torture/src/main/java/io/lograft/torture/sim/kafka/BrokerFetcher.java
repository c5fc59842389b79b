package io.lograft.torture.sim.kafka;

import io.lograft.torture.sim.kafka.FetchChecks.Wanted;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.FetchSessionHandler;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.LogContext;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's fetch session with one broker (KIP-227), kept by the Java client's own {@link FetchSessionHandler}. Now and then it
 * sends a wrong session epoch, closes the session, or closes the connection, which evicts the session.
 */
final class BrokerFetcher {
    private static final int MISHAP_PER_MILLE = 10;

    private final ClientHost host;
    private final ClusterView cluster;
    private final int broker;
    private final FetchSettings settings;
    private final FetchChecks checks;
    private final FetchSessionHandler session;
    private final short version;
    private @Nullable BrokerConnection sessionOwner;
    private boolean busy;

    BrokerFetcher(ClientHost host, ClusterView cluster, int broker, FetchSettings settings, LogFacts facts) {
        this.host = host;
        this.cluster = cluster;
        this.broker = broker;
        this.settings = settings;
        this.checks = new FetchChecks(host, facts, settings);
        this.session = new FetchSessionHandler(new LogContext(), broker);
        this.version = host.release().version(ApiKeys.FETCH);
    }

    boolean isBusy() {
        return busy;
    }

    /** Partitions of the session that are not wanted any more are forgotten. */
    void fetch(Map<TopicPartition, Wanted> wanted, BiConsumer<Wanted, PartitionData> then, Runnable onFailure) {
        if (host.rng().chance(MISHAP_PER_MILLE)) {
            session.notifyClose();
        } else if (host.rng().chance(MISHAP_PER_MILLE)) {
            cluster.connection(broker).close();
        }
        BrokerConnection connection = cluster.connection(broker);
        FetchRequestData request = request(wanted);
        Errors expected = request.sessionEpoch() > 0 ? disturb(request, connection) : Errors.NONE;
        long sentMs = host.nowMs();
        busy = true;
        connection.send(
                request,
                FetchResponseData.class,
                data -> {
                    busy = false;
                    FetchResponse response = FetchResponse.of(data);
                    if (response.error() != expected
                            || session.handleResponse(response, version) != (expected == Errors.NONE)) {
                        throw host.violated(
                                "FetchSessionsAgree",
                                "expected " + expected + " and " + wanted.keySet() + " for " + request + ", got "
                                        + data);
                    }
                    if (expected == Errors.NONE) {
                        sessionOwner = connection;
                        Map<TopicPartition, PartitionData> partitions =
                                response.responseData(session.sessionTopicNames(), version);
                        checks.check(wanted, partitions, host.nowMs() - sentMs);
                        partitions.forEach(
                                (name, partition) -> then.accept(Objects.requireNonNull(wanted.get(name)), partition));
                    }
                },
                () -> {
                    busy = false;
                    session.handleError(Errors.NETWORK_EXCEPTION.exception());
                    cluster.refresh();
                    onFailure.run();
                });
    }

    /** Returns the error that this incremental request must get. */
    private Errors disturb(FetchRequestData request, BrokerConnection connection) {
        if (!connection.equals(sessionOwner)) {
            return Errors.FETCH_SESSION_ID_NOT_FOUND;
        }
        if (!host.rng().chance(MISHAP_PER_MILLE)) {
            return Errors.NONE;
        }
        request.setSessionEpoch(request.sessionEpoch()
                + (request.sessionEpoch() > 1 && host.rng().chance(500) ? -1 : 1));
        return Errors.INVALID_FETCH_SESSION_EPOCH;
    }

    private FetchRequestData request(Map<TopicPartition, Wanted> wanted) {
        FetchSessionHandler.Builder builder = session.newBuilder();
        wanted.forEach((name, partition) -> builder.add(
                name,
                new FetchRequest.PartitionData(
                        host.release().fetchesById() ? partition.route().topicId() : Uuid.ZERO_UUID,
                        partition.offset(),
                        FetchRequest.INVALID_LOG_START_OFFSET,
                        settings.partitionMaxBytes(),
                        Optional.of(partition.route().leaderEpoch()))));
        FetchSessionHandler.FetchRequestData changes = builder.build();
        return FetchRequest.Builder.forConsumer(version, settings.maxWaitMs(), settings.minBytes(), changes.toSend())
                .isolationLevel(
                        settings.readCommitted() ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED)
                .setMaxBytes(settings.maxBytes())
                .rackId(host.rack())
                .metadata(changes.metadata())
                .removed(changes.toForget())
                .replaced(changes.toReplace())
                .build(version)
                .data();
    }
}
