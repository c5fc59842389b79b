package io.lograft.features.queues.kafka;

import io.lograft.base.Address;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Refusal;
import io.lograft.features.queues.delivery.Fetched;
import io.lograft.features.queues.window.Taken;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.kafka.wire.StoredBatches;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.QueueSettings;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;

/** Builds the response to one ShareFetch or ShareAcknowledge request. */
final class ShareResponses {
    private final KafkaRequest request;
    private final String group;
    private final Map<TopicIdPartition, PartitionData> parts = new LinkedHashMap<>();
    private final Map<Integer, Address> leaders = new TreeMap<>();
    private int lockMs;

    ShareResponses(KafkaRequest request, String group) {
        this.request = request;
        this.group = group;
    }

    /** The partition's entry. */
    PartitionData list(TopicIdPartition id) {
        return parts.computeIfAbsent(
                id,
                absent -> new PartitionData()
                        .setPartitionIndex(id.partition())
                        .setRecords(new StoredBatches(List.of(), 0)));
    }

    void add(Fetched fetched) {
        fetched.refused().forEach((id, refusal) -> {
            PartitionData data =
                    list(id).setErrorCode(request.error(translate(id, refusal))).setErrorMessage(refusal.message());
            if (data.errorCode() == Errors.NOT_LEADER_OR_FOLLOWER.code()) {
                leader(
                        id,
                        (leader, epoch) ->
                                data.currentLeader().setLeaderId(leader).setLeaderEpoch(epoch));
            }
        });
        for (Fetched.Part part : fetched.parts()) {
            lockMs = part.lockMs();
            parts.remove(part.id());
            PartitionData data = list(part.id())
                    .setRecords(new StoredBatches(
                            part.batches(),
                            part.batches().stream()
                                    .mapToInt(ByteBuffer::remaining)
                                    .sum()));
            AcquiredRecords run = null;
            for (Taken.Delivery record : part.records()) {
                if (run == null || run.lastOffset() + 1 != record.offset() || run.deliveryCount() != record.count()) {
                    run = new AcquiredRecords().setFirstOffset(record.offset()).setDeliveryCount((short)
                            record.count());
                    data.acquiredRecords().add(run);
                }
                run.setLastOffset(record.offset());
            }
        }
    }

    /** The Java client throws on most codes, and retries after these. */
    private Errors translate(TopicIdPartition id, Refusal refusal) {
        if (request.image().partition(id) == null) {
            return ShareConnection.missing(id, request);
        }
        return refusal.code() == ErrorCode.NOT_ALLOWED
                ? Errors.TOPIC_AUTHORIZATION_FAILED
                : Errors.NOT_LEADER_OR_FOLLOWER;
    }

    /** Names the partition's leader, or -1 if that would be this node. */
    private void leader(TopicIdPartition id, BiConsumer<Integer, Integer> field) {
        ClusterImage image = request.image();
        PartitionImage partition = image.partition(id);
        BrokerImage leader = partition == null ? null : image.broker(partition.leader());
        if (partition == null
                || leader == null
                || leader.id() == request.connection().nodeId()) {
            field.accept(-1, -1);
        } else {
            leaders.put(leader.id(), request.caller().listener().addressOf(leader));
            field.accept(leader.id(), partition.leaderEpoch());
        }
    }

    private int lockMs() {
        return lockMs > 0 ? lockMs : QueueSettings.of(request.image(), group).lockMs();
    }

    ShareFetchResponseData ofFetch(Collection<SentAcknowledgements> sent) {
        sent.forEach(one ->
                list(one.id).setAcknowledgeErrorCode(request.error(one.error)).setAcknowledgeErrorMessage(one.message));
        ShareFetchResponseData response = new ShareFetchResponseData().setAcquisitionLockTimeoutMs(lockMs());
        parts.forEach((id, data) -> {
            Uuid topic = TopicRef.uuid(id.topicId());
            if (response.responses().find(topic) == null) {
                response.responses().add(new ShareFetchResponseData.ShareFetchableTopicResponse().setTopicId(topic));
            }
            response.responses().find(topic).partitions().add(data);
        });
        leaders.forEach((id, address) -> response.nodeEndpoints()
                .add(new ShareFetchResponseData.NodeEndpoint()
                        .setNodeId(id)
                        .setHost(address.host())
                        .setPort(address.port())
                        .setRack(request.rackOf(id))));
        return response;
    }

    ShareAcknowledgeResponseData ofAcknowledge(Collection<SentAcknowledgements> sent) {
        ShareAcknowledgeResponseData response =
                new ShareAcknowledgeResponseData().setAcquisitionLockTimeoutMs(request.version() >= 2 ? lockMs() : 0);
        for (SentAcknowledgements one : sent) {
            Uuid topic = TopicRef.uuid(one.id.topicId());
            if (response.responses().find(topic) == null) {
                response.responses()
                        .add(new ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse().setTopicId(topic));
            }
            var data = new ShareAcknowledgeResponseData.PartitionData()
                    .setPartitionIndex(one.id.partition())
                    .setErrorCode(request.error(one.error))
                    .setErrorMessage(one.message);
            if (one.error == Errors.NOT_LEADER_OR_FOLLOWER) {
                leader(
                        one.id,
                        (leader, epoch) ->
                                data.currentLeader().setLeaderId(leader).setLeaderEpoch(epoch));
            }
            response.responses().find(topic).partitions().add(data);
        }
        leaders.forEach((id, address) -> response.nodeEndpoints()
                .add(new ShareAcknowledgeResponseData.NodeEndpoint()
                        .setNodeId(id)
                        .setHost(address.host())
                        .setPort(address.port())
                        .setRack(request.rackOf(id))));
        return response;
    }
}
