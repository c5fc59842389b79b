package io.lograft.torture.sim.kafka;

import io.lograft.base.TopicIdPartition;
import io.lograft.proto.batch.EmptyBatch;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.torture.sim.kafka.FetchChecks.Wanted;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * Reads all partitions of some topics from offset 0, with one fetch session for each broker. After a leader change it validates its
 * position (KIP-320), and after a deletion it continues at the log's start. A recreated topic is read as a new one.
 */
public final class SessionConsumer {
    /** The errors of a partition on which the Java consumer asks again. */
    private static final Set<Errors> RETRIED = EnumSet.of(
            Errors.NOT_LEADER_OR_FOLLOWER,
            Errors.FENCED_LEADER_EPOCH,
            Errors.UNKNOWN_LEADER_EPOCH,
            Errors.KAFKA_STORAGE_ERROR,
            Errors.OFFSET_NOT_AVAILABLE,
            Errors.UNKNOWN_TOPIC_OR_PARTITION,
            Errors.UNKNOWN_TOPIC_ID);

    /** The application. */
    public interface Reader {
        /** Offsets that the broker skipped, or that were filtered out, come as a batch without records. */
        void onBatch(TopicIdPartition partition, long position, RecordBatch batch);

        /** False pauses the partition. */
        boolean wants(TopicIdPartition partition);
    }

    private static final class Position {
        long offset;

        /** Of the batch before the offset; -1 if that is not known. */
        int epoch = -1;

        int validatedIn = -1;
        /** The broker that it was redirected to (KIP-392), and the leader epoch in which that holds. */
        int preferred;

        int preferredIn = -1;
        boolean outOfRange;
        boolean lookingUp;
    }

    private final ClientHost host;
    private final String mainTopic;
    private final ClusterView cluster;
    private final FetchSettings settings;
    private final LogFacts facts;
    private final Reader reader;
    private final Map<TopicIdPartition, Position> positions = new HashMap<>();
    private final Map<Integer, BrokerFetcher> fetchers = new HashMap<>();

    /** Only the first topic is never recreated. Positions in the others are not validated, since that request has no topic ID. */
    public SessionConsumer(ClientHost host, List<String> topics, boolean readCommitted, LogFacts facts, Reader reader) {
        this.host = host;
        this.mainTopic = topics.get(0);
        this.cluster = new ClusterView(host, topics);
        this.settings = FetchSettings.draw(host.rng(), readCommitted);
        this.facts = facts;
        this.reader = reader;
    }

    public void start() {
        host.loop().execute(cluster::start);
        host.loop().execute(this::poll);
    }

    public long position(TopicIdPartition partition) {
        return positionOf(partition).offset;
    }

    public void seek(TopicIdPartition partition, long offset) {
        Position position = new Position();
        position.offset = offset;
        positions.put(partition, position);
    }

    private Position positionOf(TopicIdPartition partition) {
        return positions.computeIfAbsent(partition, absent -> new Position());
    }

    private void poll() {
        Map<Integer, Map<TopicPartition, Wanted>> byBroker = new TreeMap<>();
        for (Route route : cluster.routes()) {
            Position position = positionOf(route.id());
            if (route.leader() < 0 || position.lookingUp || !reader.wants(route.id())) {
                continue;
            }
            int source = position.preferredIn == route.leaderEpoch() ? position.preferred : route.leader();
            if (position.outOfRange) {
                reset(route, position);
            } else if (position.epoch >= 0
                    && position.validatedIn < route.leaderEpoch()
                    && route.name().topic().equals(mainTopic)) {
                validate(route, position);
            } else if (!fetcher(source).isBusy()) {
                LogFacts.Bounds bounds = facts.boundsAt(source, route.id(), route.leaderEpoch());
                byBroker.computeIfAbsent(source, absent -> new LinkedHashMap<>())
                        .put(route.name(), new Wanted(route, position.offset, bounds));
            }
        }
        byBroker.forEach((broker, wanted) -> fetcher(broker)
                .fetch(
                        wanted,
                        this::onFetched,
                        () -> wanted.values()
                                .forEach(one -> positionOf(one.route().id()).preferredIn = -1)));
        host.loop().schedule(host.rng().between(1, 60), this::poll);
    }

    private BrokerFetcher fetcher(int broker) {
        return fetchers.computeIfAbsent(broker, absent -> new BrokerFetcher(host, cluster, broker, settings, facts));
    }

    /** Records for a partition that was moved or paused meanwhile are dropped, and the session must send them again. */
    private void onFetched(Wanted wanted, PartitionData data) {
        Route route = wanted.route();
        Position position = positionOf(route.id());
        Errors error = Errors.forCode(data.errorCode());
        if (error == Errors.OFFSET_OUT_OF_RANGE) {
            requireDeleted(route, wanted.offset(), "is out of range");
            position.outOfRange = position.offset == wanted.offset();
        } else if (error != Errors.NONE) {
            requireRetried(error, route);
            // Older releases stay at the follower.
            if (host.release() != ClientRelease.KAFKA_2_8 && error != Errors.UNKNOWN_LEADER_EPOCH) {
                position.preferredIn = -1;
            }
            cluster.onError(
                    route, data.currentLeader().leaderId(), data.currentLeader().leaderEpoch());
        } else if (data.preferredReadReplica() >= 0) {
            position.preferred = data.preferredReadReplica();
            position.preferredIn = route.leaderEpoch();
        } else if (position.offset == wanted.offset() && reader.wants(route.id())) {
            read(route, position, data);
        }
    }

    private void read(Route route, Position position, PartitionData data) {
        AbortedFilter aborted = new AbortedFilter(data);
        for (RecordBatch batch : FetchChecks.batchesOf(data)) {
            if (!batch.crcMatches() || batch.nextOffset() <= position.offset) {
                throw host.violated("ConsistentRead", "from " + position.offset + " of " + route + " it got " + batch);
            }
            boolean dropped = aborted.drops(batch);
            long skippedEnd = dropped ? batch.nextOffset() : batch.baseOffset();
            if (skippedEnd > position.offset) {
                reader.onBatch(
                        route.id(),
                        position.offset,
                        RecordBatch.of(EmptyBatch.of(position.offset, skippedEnd, batch.leaderEpoch())));
            }
            if (!dropped) {
                reader.onBatch(route.id(), Math.max(position.offset, skippedEnd), batch);
            }
            position.offset = batch.nextOffset();
            position.epoch = batch.leaderEpoch();
            position.validatedIn = route.leaderEpoch();
        }
    }

    /** No committed record is ever lost here, so a leader that reports a truncation is wrong. */
    private void validate(Route route, Position position) {
        long offset = position.offset;
        var request = new OffsetForLeaderEpochRequestData().setReplicaId(-1);
        request.topics()
                .add(new OffsetForLeaderTopic()
                        .setTopic(route.name().topic())
                        .setPartitions(List.of(new OffsetForLeaderPartition()
                                .setPartition(route.name().partition())
                                .setCurrentLeaderEpoch(route.leaderEpoch())
                                .setLeaderEpoch(position.epoch))));
        lookUp(route, position, request, OffsetForLeaderEpochResponseData.class, response -> {
            var result = response.topics().iterator().next().partitions().get(0);
            if (succeeded(result.errorCode(), route)) {
                if (result.endOffset() < offset || result.leaderEpoch() < 0) {
                    throw host.violated("NoFalseReset", "at offset " + offset + ", " + request + " got " + result);
                }
                position.validatedIn = route.leaderEpoch();
            }
        });
    }

    private void reset(Route route, Position position) {
        var request = new ListOffsetsRequestData()
                .setReplicaId(-1)
                .setIsolationLevel((byte) (settings.readCommitted() ? 1 : 0))
                .setTopics(List.of(new ListOffsetsTopic()
                        .setName(route.name().topic())
                        .setPartitions(List.of(new ListOffsetsPartition()
                                .setPartitionIndex(route.name().partition())
                                .setCurrentLeaderEpoch(route.leaderEpoch())
                                .setTimestamp(ListOffsetsRequest.EARLIEST_TIMESTAMP)))));
        lookUp(route, position, request, ListOffsetsResponseData.class, response -> {
            var result = response.topics().get(0).partitions().get(0);
            if (succeeded(result.errorCode(), route)) {
                requireDeleted(route, result.offset() - 1, "is before the earliest");
                position.offset = result.offset();
                position.epoch = -1;
                position.outOfRange = false;
            }
        });
    }

    private <P extends ApiMessage> void lookUp(
            Route route, Position position, ApiMessage request, Class<P> responseType, Consumer<P> then) {
        position.lookingUp = true;
        cluster.connection(route.leader())
                .send(
                        request,
                        responseType,
                        response -> {
                            position.lookingUp = false;
                            then.accept(response);
                        },
                        () -> {
                            position.lookingUp = false;
                            cluster.refresh();
                        });
    }

    private boolean succeeded(short errorCode, Route route) {
        if (errorCode != Errors.NONE.code()) {
            requireRetried(Errors.forCode(errorCode), route);
            cluster.refresh();
        }
        return errorCode == Errors.NONE.code();
    }

    private void requireRetried(Errors error, Route route) {
        if (!RETRIED.contains(error)) {
            throw host.violated("NoFatalError", error + " for " + route);
        }
    }

    private void requireDeleted(Route route, long offset, String claim) {
        if (!facts.mayBeDeleted(route.id(), offset)) {
            throw host.violated(
                    "NoFalseReset", "offset " + offset + " of " + route + " " + claim + ", but was not deleted");
        }
    }
}
