package io.lograft.kafka.request;

import static io.lograft.proto.v1.AclOperation.ACL_OPERATION_ALTER;
import static io.lograft.proto.v1.AclOperation.ACL_OPERATION_ALTER_CONFIGS;
import static io.lograft.proto.v1.AclOperation.ACL_OPERATION_CLUSTER_ACTION;
import static io.lograft.proto.v1.AclOperation.ACL_OPERATION_CREATE;
import static io.lograft.proto.v1.AclOperation.ACL_OPERATION_DELETE;
import static io.lograft.proto.v1.AclOperation.ACL_OPERATION_DESCRIBE;
import static io.lograft.proto.v1.AclOperation.ACL_OPERATION_DESCRIBE_CONFIGS;
import static io.lograft.proto.v1.AclOperation.ACL_OPERATION_IDEMPOTENT_WRITE;
import static io.lograft.proto.v1.AclOperation.ACL_OPERATION_READ;
import static io.lograft.proto.v1.AclOperation.ACL_OPERATION_WRITE;

import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.proto.v1.AclOperation;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Authorizes a part of a request before the broker's call does. Kafka reports a missing right ahead of other errors, also for names that
 * do not exist, and has a code for each type of resource. Denials are audited.
 */
@NullMarked
public final class Access {
    private static final List<AclOperation> TOPIC_OPERATIONS = List.of(
            ACL_OPERATION_READ,
            ACL_OPERATION_WRITE,
            ACL_OPERATION_CREATE,
            ACL_OPERATION_DELETE,
            ACL_OPERATION_ALTER,
            ACL_OPERATION_DESCRIBE,
            ACL_OPERATION_DESCRIBE_CONFIGS,
            ACL_OPERATION_ALTER_CONFIGS);
    private static final List<AclOperation> GROUP_OPERATIONS = List.of(
            ACL_OPERATION_READ,
            ACL_OPERATION_DELETE,
            ACL_OPERATION_DESCRIBE,
            ACL_OPERATION_DESCRIBE_CONFIGS,
            ACL_OPERATION_ALTER_CONFIGS);
    private static final List<AclOperation> CLUSTER_OPERATIONS = List.of(
            ACL_OPERATION_CREATE,
            ACL_OPERATION_ALTER,
            ACL_OPERATION_DESCRIBE,
            ACL_OPERATION_CLUSTER_ACTION,
            ACL_OPERATION_DESCRIBE_CONFIGS,
            ACL_OPERATION_ALTER_CONFIGS,
            ACL_OPERATION_IDEMPOTENT_WRITE);

    private Access() {}

    public static boolean deniesTopic(KafkaRequest request, RequestKind kind, String topic) {
        return denies(request, kind, new Resource.Topic(topic));
    }

    public static boolean deniesGroup(KafkaRequest request, RequestKind kind, String group) {
        return denies(request, kind, new Resource.Group(group));
    }

    public static boolean deniesTransactionalId(KafkaRequest request, RequestKind kind, String id) {
        return denies(request, kind, new Resource.TransactionalId(id));
    }

    public static boolean deniesCluster(KafkaRequest request, RequestKind kind) {
        return denies(request, kind, new Resource.Cluster());
    }

    private static boolean denies(KafkaRequest request, RequestKind kind, Resource resource) {
        return request.broker().authorize(request.caller(), kind, resource) != null;
    }

    /** The bit field of KIP-430. */
    public static int topicOperations(KafkaRequest request, String topic) {
        return operations(request, TOPIC_OPERATIONS, new Resource.Topic(topic));
    }

    public static int groupOperations(KafkaRequest request, String group) {
        return operations(request, GROUP_OPERATIONS, new Resource.Group(group));
    }

    /** None without Describe on the cluster. */
    public static int clusterOperations(KafkaRequest request) {
        int operations = operations(request, CLUSTER_OPERATIONS, new Resource.Cluster());
        return (operations & bit(ACL_OPERATION_DESCRIBE)) == 0 ? 0 : operations;
    }

    private static int operations(KafkaRequest request, List<AclOperation> candidates, Resource resource) {
        return candidates.stream()
                .filter(operation -> request.broker().allows(request.caller(), operation, resource))
                .mapToInt(Access::bit)
                .sum();
    }

    private static int bit(AclOperation operation) {
        return 1 << operation.getNumber();
    }
}
