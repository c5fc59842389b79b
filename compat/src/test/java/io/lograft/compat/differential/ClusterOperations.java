package io.lograft.compat.differential;

import io.lograft.kafka.wire.KafkaApi;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData.DescribableLogDirTopic;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.TopicData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData.ListPartitionReassignmentsTopics;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.resource.ResourceType;

/** The cluster, its replicas, its quorum and its features. */
final class ClusterOperations implements Operations {
    @Override
    public void run(Pair pair, Random random) throws Exception {
        String topic = pair.createTopic("placed", 2 + random.nextInt(3), Map.of());
        for (String name : List.of(topic, pair.name("absent"))) {
            replicas(pair, name);
            reassignments(pair, name);
        }
        cluster(pair);
        features(pair);
        acls(pair);
    }

    private static void replicas(Pair pair, String topic) throws Exception {
        for (int version : Pair.versions(KafkaApi.ELECT_LEADERS)) {
            var request = new ElectLeadersRequestData().setElectionType((byte) (version % 2));
            request.topicPartitions().add(new TopicPartitions().setTopic(topic).setPartitions(List.of(0, -1, 99)));
            pair.same(version, side -> request);
        }
        for (int version : Pair.versions(KafkaApi.DESCRIBE_LOG_DIRS)) {
            var request = new DescribeLogDirsRequestData();
            request.topics().add(new DescribableLogDirTopic().setTopic(topic).setPartitions(List.of(1, 99)));
            pair.same(version, side -> request, "logDir", "totalBytes", "usableBytes", "partitionSize");
        }
    }

    private static void reassignments(Pair pair, String topic) throws Exception {
        for (List<Integer> replicas : Arrays.asList(null, List.<Integer>of(), List.of(1), List.of(1, 1), List.of(9))) {
            var partitions = Stream.of(0, 99)
                    .map(index ->
                            new ReassignablePartition().setPartitionIndex(index).setReplicas(replicas))
                    .toList();
            for (int version : Pair.versions(KafkaApi.ALTER_PARTITION_REASSIGNMENTS)) {
                pair.same(
                        version,
                        side -> new AlterPartitionReassignmentsRequestData()
                                .setTopics(List.of(
                                        new ReassignableTopic().setName(topic).setPartitions(partitions))));
            }
        }
        pair.same(
                0,
                side -> new ListPartitionReassignmentsRequestData()
                        .setTopics(List.of(new ListPartitionReassignmentsTopics()
                                .setName(topic)
                                .setPartitionIndexes(List.of(0, 99)))));
    }

    private static void cluster(Pair pair) throws Exception {
        for (int version : Pair.versions(KafkaApi.DESCRIBE_CLUSTER)) {
            pair.same(version, side -> new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true));
            pair.same(version, side -> new DescribeClusterRequestData().setEndpointType((byte) (version + 1)));
        }
        for (String topic : List.of("__cluster_metadata", "other")) {
            for (int version : Pair.versions(KafkaApi.DESCRIBE_QUORUM)) {
                pair.same(
                        version,
                        side -> new DescribeQuorumRequestData()
                                .setTopics(List.of(new TopicData()
                                        .setTopicName(topic)
                                        .setPartitions(List.of(new PartitionData())))),
                        "leaderEpoch",
                        "highWatermark",
                        "logEndOffset",
                        "lastFetchTimestamp",
                        "lastCaughtUpTimestamp",
                        "replicaDirectoryId");
            }
        }
        pair.same(0, side -> new UnregisterBrokerRequestData().setBrokerId(99));
    }

    private static void features(Pair pair) throws Exception {
        for (String software : List.of("test", "not valid")) {
            for (int version : Pair.versions(KafkaApi.API_VERSIONS)) {
                pair.same(
                        version,
                        side -> new ApiVersionsRequestData()
                                .setClientSoftwareName(software)
                                .setClientSoftwareVersion("1.0"),
                        "apiKeys",
                        "supportedFeatures",
                        "finalizedFeatures",
                        "finalizedFeaturesEpoch");
            }
        }
        for (String feature : List.of("group.version", "unknown")) {
            for (int version : Pair.versions(KafkaApi.UPDATE_FEATURES)) {
                var request = new UpdateFeaturesRequestData().setValidateOnly(version > 0);
                request.featureUpdates()
                        .add(new FeatureUpdateKey().setFeature(feature).setMaxVersionLevel((short)
                                (version > 0 ? 1 : 99)));
                pair.same(version, side -> request);
            }
        }
    }

    private static void acls(Pair pair) throws Exception {
        byte topic = ResourceType.TOPIC.code();
        byte read = AclOperation.READ.code();
        byte allow = AclPermissionType.ALLOW.code();
        for (int version : Pair.versions(KafkaApi.DESCRIBE_ACLS)) {
            pair.same(
                    version,
                    side -> new DescribeAclsRequestData()
                            .setResourceTypeFilter(topic)
                            .setOperation(read)
                            .setPermissionType(allow));
            pair.same(
                    version,
                    side -> new CreateAclsRequestData()
                            .setCreations(List.of(new AclCreation()
                                    .setResourceType(topic)
                                    .setResourceName("t")
                                    .setPrincipal("User:a")
                                    .setHost("*")
                                    .setOperation(read)
                                    .setPermissionType(allow))));
            pair.same(
                    version,
                    side -> new DeleteAclsRequestData()
                            .setFilters(List.of(new DeleteAclsFilter()
                                    .setResourceTypeFilter(topic)
                                    .setOperation(read)
                                    .setPermissionType(allow))));
        }
    }
}
