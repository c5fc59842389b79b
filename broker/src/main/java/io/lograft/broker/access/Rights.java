package io.lograft.broker.access;

import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.AclResourceType;
import java.util.Locale;

/** The operation that each kind of request needs on its resources; the same as in Kafka. Pure. */
public final class Rights {
    private Rights() {}

    /** There is no default: a kind without a rule does not compile. */
    public static AclOperation needed(RequestKind kind, Resource resource) {
        boolean topic = resource instanceof Resource.Topic || resource instanceof Resource.TopicById;
        boolean transaction = resource instanceof Resource.TransactionalId;
        return switch (kind) {
            case PRODUCE, PUBLISH, PUBLISH_STREAM, OPEN_PRODUCER, INIT_TRANSACTIONS, END_TRANSACTION ->
                AclOperation.ACL_OPERATION_WRITE;
            case FETCH, SUBSCRIBE, PULL, ACKNOWLEDGE, COMMIT_OFFSETS -> AclOperation.ACL_OPERATION_READ;
            case INIT_PRODUCER -> AclOperation.ACL_OPERATION_IDEMPOTENT_WRITE;
            case CREATE_TOPIC -> AclOperation.ACL_OPERATION_CREATE;
            case DELETE_TOPIC, DELETE_RECORDS, DELETE_GROUP -> AclOperation.ACL_OPERATION_DELETE;
            case ADD_PARTITIONS,
                    ELECT_LEADERS,
                    ALTER_PARTITION_REASSIGNMENTS,
                    UPGRADE_FEATURES,
                    ALTER_QUORUM,
                    UNREGISTER_BROKER,
                    ALTER_USER,
                    CHECK_PASSWORD,
                    CREATE_LINK,
                    CHECK_LINK,
                    ALTER_LINK,
                    PROMOTE_LINK,
                    DELETE_LINK,
                    RESTORE,
                    CREATE_ACLS,
                    DELETE_ACLS -> AclOperation.ACL_OPERATION_ALTER;
            case ALTER_CONFIG, ALTER_LOG_LEVELS, ALTER_QUOTA -> AclOperation.ACL_OPERATION_ALTER_CONFIGS;
            case DESCRIBE_CONFIG, DESCRIBE_LOG_LEVELS, LIST_QUOTAS -> AclOperation.ACL_OPERATION_DESCRIBE_CONFIGS;
            case LIST_OFFSETS,
                    LIST_PARTITION_REASSIGNMENTS,
                    DESCRIBE_FEATURES,
                    PLAN_BALANCE,
                    PLAN_REASSIGNMENT,
                    DESCRIBE_STORAGE,
                    DESCRIBE_LIMITS,
                    DESCRIBE_PROBLEMS,
                    DESCRIBE_CLUSTER,
                    DESCRIBE_TOPICS,
                    WATCH_METADATA,
                    FIND_COORDINATOR,
                    LIST_GROUPS,
                    DESCRIBE_GROUP,
                    FETCH_OFFSETS,
                    DESCRIBE_TRANSACTION,
                    FIND_TRANSACTION_COORDINATOR,
                    LIST_TRANSACTIONS,
                    LIST_USERS,
                    LIST_ACLS,
                    DESCRIBE_LINKS,
                    CHECK_ACCESS -> AclOperation.ACL_OPERATION_DESCRIBE;
            case JOIN_GROUP, SYNC_GROUP, GROUP_HEARTBEAT, LEAVE_GROUP ->
                topic ? AclOperation.ACL_OPERATION_DESCRIBE : AclOperation.ACL_OPERATION_READ;
            case DELETE_OFFSETS -> topic ? AclOperation.ACL_OPERATION_READ : AclOperation.ACL_OPERATION_DELETE;
            case ADD_TO_TRANSACTION ->
                topic || transaction ? AclOperation.ACL_OPERATION_WRITE : AclOperation.ACL_OPERATION_READ;
            case ADD_OFFSETS_TO_TRANSACTION ->
                transaction ? AclOperation.ACL_OPERATION_WRITE : AclOperation.ACL_OPERATION_READ;
            case ABORT_TRANSACTION -> transaction ? AclOperation.ACL_OPERATION_WRITE : AclOperation.ACL_OPERATION_ALTER;
            case LOOKUP_SCHEMA,
                    CHECK_SCHEMA,
                    GET_SCHEMA,
                    GET_SCHEMA_VERSION,
                    LIST_SCHEMA_VERSIONS,
                    DESCRIBE_SCHEMA_SETTINGS -> AclOperation.ACL_OPERATION_DESCRIBE;
            case REGISTER_SCHEMA -> topic ? AclOperation.ACL_OPERATION_WRITE : AclOperation.ACL_OPERATION_ALTER_CONFIGS;
            case DELETE_SCHEMA_VERSIONS -> AclOperation.ACL_OPERATION_DELETE;
            case ALTER_SCHEMA_SETTINGS -> AclOperation.ACL_OPERATION_ALTER_CONFIGS;
            case DESCRIBE_PRODUCERS -> topic ? AclOperation.ACL_OPERATION_READ : AclOperation.ACL_OPERATION_DESCRIBE;
        };
    }

    /** As the command line spells it, for example {@code describe-configs}. */
    public static String name(AclOperation operation) {
        return word(operation.name().substring("ACL_OPERATION_".length()));
    }

    /** As the command line spells it, for example {@code transactional-id}. */
    public static String name(AclResourceType type) {
        return word(type.name().substring("ACL_RESOURCE_TYPE_".length()));
    }

    private static String word(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
