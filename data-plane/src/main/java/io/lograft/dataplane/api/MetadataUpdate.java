package io.lograft.dataplane.api;

import io.lograft.base.TopicIdPartition;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * One step of metadata, as far as this node's replicas are concerned. Handed over in order of version.
 *
 * @param removedAt for a replica that this node has but shall not have, the metadata version that took it away, or -1 if
 *     the metadata knows of no such change
 * @param complete true if {@code changed} lists every replica that this node shall have: data of any other partition is
 *     set aside, never deleted on sight
 * @param changed states of partitions with a replica here that are new or changed
 * @param removed partitions deleted with their topic, or moved away: their replicas here end
 * @param brokers all registered brokers, whenever any of them changed, else null
 * @param ownBrokerEpoch this node's registration
 */
public record MetadataUpdate(
        ToLongFunction<TopicIdPartition> removedAt,
        boolean complete,
        List<PartitionState> changed,
        List<TopicIdPartition> removed,
        Map<Integer, BrokerPeer> brokers,
        long ownBrokerEpoch) {}
