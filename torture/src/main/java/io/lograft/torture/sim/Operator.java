package io.lograft.torture.sim;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.metadata.image.AclTable;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclPatternType;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.AclResourceType;
import io.lograft.proto.v1.AlterConfigRequest;
import io.lograft.proto.v1.AlterConfigResponse;
import io.lograft.proto.v1.ConfigResource;
import io.lograft.proto.v1.CreateAclsRequest;
import io.lograft.proto.v1.CreateAclsResponse;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.FindCoordinatorRequest;
import io.lograft.proto.v1.FindCoordinatorResponse;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The administrator who prepares topics and rights for a workload. Each call runs the simulation until it has its response. */
@NullMarked
record Operator(SimulatedCluster cluster, SimulatedClient client, RetryingCalls calls) {
    static Operator of(SimulatedCluster cluster, String name) {
        SimulatedClient client = new SimulatedClient(cluster, name);
        return new Operator(cluster, client, new RetryingCalls(cluster, client));
    }

    TopicId createTopic(String name, int partitions, Map<String, String> configs) {
        calls.await(
                Rpc.CREATE_TOPIC,
                CreateTopicRequest.newBuilder()
                        .setName(name)
                        .setPartitions(partitions)
                        .setReplicationFactor(Simulation.NODES)
                        .putAllConfigs(configs)
                        .build(),
                CreateTopicResponse::getError);
        return Objects.requireNonNull(cluster.newestImage().topic(name)).id();
    }

    /** Returns the only partition of the new topic. */
    TopicIdPartition createTopic(String name, Map<String, String> configs) {
        return new TopicIdPartition(createTopic(name, 1, configs), 0);
    }

    /** The settings of the seed's profile for a topic with transactions.  */
    Map<String, String> transactionalConfigs() {
        Map<String, String> configs = new TreeMap<>(Map.of("segment.ms", "700"));
        configs.putAll((TransactionWorkload.isCompacted(cluster.profile()) ? Profile.COMPACTION : cluster.profile())
                .topicConfigs());
        return configs;
    }

    /** More partitions would only take time. */
    void useOneOffsetsPartition() {
        calls.await(
                Rpc.ALTER_CONFIG,
                AlterConfigRequest.newBuilder()
                        .setResource(ConfigResource.newBuilder().setCluster(true))
                        .putSet("offsets.topic.num.partitions", "1")
                        .build(),
                AlterConfigResponse::getError);
    }

    void createOffsetsTopic() {
        calls.await(
                Rpc.FIND_COORDINATOR,
                FindCoordinatorRequest.newBuilder().setGroup("any").build(),
                FindCoordinatorResponse::getError);
    }

    static Acl acl(String user, String topic, AclOperation operation, AclPermission permission) {
        return Acl.newBuilder()
                .setPrincipal(AclTable.USER_PREFIX + user)
                .setHost("*")
                .setResourceType(AclResourceType.ACL_RESOURCE_TYPE_TOPIC)
                .setResourceName(topic)
                .setPatternType(AclPatternType.ACL_PATTERN_TYPE_LITERAL)
                .setOperation(operation)
                .setPermission(permission)
                .build();
    }

    void create(Acl acl) {
        calls.await(Rpc.CREATE_ACLS, CreateAclsRequest.newBuilder().addAcls(acl).build(), CreateAclsResponse::getError);
    }

    SimulatedClient logIn(String user) {
        SimulatedClient created = new SimulatedClient(cluster, user);
        created.node().logInAs(user);
        return created;
    }
}
