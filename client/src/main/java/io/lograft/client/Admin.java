package io.lograft.client;

import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.TopicPartition;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.AdminCalls.Answer;
import io.lograft.client.core.Failures;
import io.lograft.client.core.OffsetSpec;
import io.lograft.client.core.RecordDeletion;
import io.lograft.client.core.TopicDeletion;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AddPartitionsRequest;
import io.lograft.proto.v1.AddPartitionsResponse;
import io.lograft.proto.v1.AlterQuorumResponse;
import io.lograft.proto.v1.BrokerProblem;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.DeleteTopicResponse;
import io.lograft.proto.v1.DescribeClusterRequest;
import io.lograft.proto.v1.DescribeClusterResponse;
import io.lograft.proto.v1.DescribeLimitsRequest;
import io.lograft.proto.v1.DescribeLimitsResponse;
import io.lograft.proto.v1.DescribeProblemsRequest;
import io.lograft.proto.v1.DescribeProblemsResponse;
import io.lograft.proto.v1.DescribeStorageRequest;
import io.lograft.proto.v1.DescribeStorageResponse;
import io.lograft.proto.v1.DescribeTopicsRequest;
import io.lograft.proto.v1.DescribeTopicsResponse;
import io.lograft.proto.v1.ElectLeadersRequest;
import io.lograft.proto.v1.ElectLeadersResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.PlanBalanceRequest;
import io.lograft.proto.v1.PlanBalanceResponse;
import io.lograft.proto.v1.PlanReassignmentRequest;
import io.lograft.proto.v1.PlanReassignmentResponse;
import io.lograft.proto.v1.RemoteStorageStatus;
import io.lograft.proto.v1.RestoreRequest;
import io.lograft.proto.v1.RestoreResponse;
import io.lograft.proto.v1.UnregisterBrokerRequest;
import io.lograft.proto.v1.UnregisterBrokerResponse;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Describes and changes the cluster. Every call is tried on one node after the other until its time is up (30 s unless
 * {@link #within} says otherwise). A change that may have been made before the answer was lost is made again, and a
 * refusal that only says so ("exists already") is looked into before it is reported. Futures fail with {@link
 * LograftException} and complete on the client's thread, which must not be kept. Thread-safe.
 */
public final class Admin {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    private final AdminCalls calls;
    private final PartitionOffsets offsets;
    private final RecordDeletion deletion;
    private final Groups groups;
    private final Transactions transactions;
    private final long timeoutMs;

    Admin(
            AdminCalls calls,
            PartitionOffsets offsets,
            RecordDeletion deletion,
            Groups groups,
            Transactions transactions) {
        this(calls, offsets, deletion, groups, transactions, DEFAULT_TIMEOUT.toMillis());
    }

    private Admin(
            AdminCalls calls,
            PartitionOffsets offsets,
            RecordDeletion deletion,
            Groups groups,
            Transactions transactions,
            long timeoutMs) {
        this.calls = calls;
        this.offsets = offsets;
        this.deletion = deletion;
        this.groups = groups;
        this.transactions = transactions;
        this.timeoutMs = timeoutMs;
    }

    /** The same calls with another time limit. */
    public Admin within(Duration timeout) {
        return new Admin(calls, offsets, deletion, groups, transactions, timeout.toMillis());
    }

    /** Cluster links, with this admin's time limit. */
    public LinkAdmin links() {
        return new LinkAdmin(calls, timeoutMs);
    }

    /** Queues, with this admin's time limit. */
    public QueueAdmin queues() {
        return new QueueAdmin(groups, timeoutMs);
    }

    /** The schema registry, with this admin's time limit. */
    public SchemaAdmin schemas() {
        return new SchemaAdmin(calls, timeoutMs);
    }

    /** Users, ACLs and quotas, with this admin's time limit. */
    public SecurityAdmin security() {
        return new SecurityAdmin(calls, timeoutMs);
    }

    /** Creates a topic. {@link ErrorCode#TOPIC_EXISTS} if one of that name exists and is not this very call's work. */
    public CompletableFuture<TopicDescription> createTopic(NewTopic topic) {
        return create(topic, false);
    }

    /** Checks what {@link #createTopic} would say, and changes nothing. */
    public CompletableFuture<TopicDescription> validateTopic(NewTopic topic) {
        return create(topic, true);
    }

    /** Deletes a topic with all its records, and never a later one of the same name. */
    public CompletableFuture<Void> deleteTopic(String name) {
        return new TopicDeletion(calls).delete(name, timeoutMs);
    }

    /** Checks what {@link #deleteTopic} would say, and changes nothing. */
    public CompletableFuture<Void> validateTopicDeletion(String name) {
        DeleteTopicRequest request = DeleteTopicRequest.newBuilder()
                .setName(name)
                .setValidateOnly(true)
                .build();
        return call(Rpc.DELETE_TOPIC, request, DeleteTopicResponse::getError, false)
                .thenAccept(answer -> Failures.check(answer.reply().getError()));
    }

    /**
     * Gives a topic more partitions. Keys may map to other partitions afterwards.
     *
     * @param partitions how many it shall have in all
     */
    public CompletableFuture<TopicDescription> addPartitions(String name, int partitions) {
        return addPartitions(name, partitions, false);
    }

    /** Checks what {@link #addPartitions} would say, and changes nothing. */
    public CompletableFuture<TopicDescription> validatePartitions(String name, int partitions) {
        return addPartitions(name, partitions, true);
    }

    private CompletableFuture<TopicDescription> addPartitions(String name, int partitions, boolean validateOnly) {
        AddPartitionsRequest request = AddPartitionsRequest.newBuilder()
                .setName(name)
                .setPartitions(partitions)
                .setValidateOnly(validateOnly)
                .build();
        return calls.changeTopics(
                        Rpc.ADD_PARTITIONS,
                        List.of(name),
                        ids -> request.toBuilder().setTopicId(ids.apply(name)).build(),
                        AddPartitionsResponse::getError,
                        timeoutMs)
                .thenCompose(answer -> {
                    Error error = answer.reply().getError();
                    if (answer.doubted() && !validateOnly && Failures.code(error) == ErrorCode.INVALID_PARTITIONS) {
                        return describeTopic(name)
                                .thenApply(found -> acceptIf(found.partitions().size() == partitions, found, error));
                    }
                    Failures.check(error);
                    return CompletableFuture.completedFuture(
                            Descriptions.topic(answer.reply().getTopic()));
                });
    }

    /**
     * Deletes the records of a partition below an offset, for good; completes with the first offset that is left. {@link
     * ErrorCode#OFFSET_OUT_OF_RANGE} for an offset that is not committed.
     *
     * @param beforeOffset the first record that stays; -1 deletes everything that is committed
     */
    public CompletableFuture<Long> deleteRecords(TopicPartition partition, long beforeOffset) {
        return deletion.delete(partition, beforeOffset, timeoutMs);
    }

    /** All topics, by name. */
    public CompletableFuture<List<TopicSummary>> listTopics() {
        DescribeTopicsRequest request =
                DescribeTopicsRequest.newBuilder().setSummary(true).build();
        return call(Rpc.DESCRIBE_TOPICS, request, DescribeTopicsResponse::getError, false)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return Descriptions.summaries(answer.reply());
                });
    }

    /** All topics with their partitions, by name. */
    public CompletableFuture<List<TopicDescription>> describeTopics() {
        return describeTopics(DescribeTopicsRequest.getDefaultInstance());
    }

    /** The topics of these names, in order of name; {@link ErrorCode#UNKNOWN_TOPIC} if there is none of some name. */
    public CompletableFuture<List<TopicDescription>> describeTopics(Collection<String> names) {
        if (names.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return describeTopics(
                DescribeTopicsRequest.newBuilder().addAllNames(names).build());
    }

    private CompletableFuture<List<TopicDescription>> describeTopics(DescribeTopicsRequest request) {
        return call(Rpc.DESCRIBE_TOPICS, request, DescribeTopicsResponse::getError, false)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return answer.reply().getTopicsList().stream()
                            .map(Descriptions::topic)
                            .toList();
                });
    }

    /** One topic; {@link ErrorCode#UNKNOWN_TOPIC} if there is none. */
    public CompletableFuture<TopicDescription> describeTopic(String name) {
        return describeTopics(List.of(name)).thenApply(found -> found.get(0));
    }

    /** The cluster, its brokers and its controller. */
    public CompletableFuture<ClusterDescription> describeCluster() {
        return call(
                        Rpc.DESCRIBE_CLUSTER,
                        DescribeClusterRequest.getDefaultInstance(),
                        DescribeClusterResponse::getError,
                        false)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return Descriptions.cluster(answer.reply());
                });
    }

    /** Sets and removes settings, all or none. */
    public CompletableFuture<Void> alterConfig(
            ConfigTarget target, Map<String, String> set, Collection<String> remove) {
        return new Settings(calls, timeoutMs).alter(target, set, remove, false);
    }

    /** Checks what {@link #alterConfig} would say, and changes nothing. */
    public CompletableFuture<Void> validateConfig(
            ConfigTarget target, Map<String, String> set, Collection<String> remove) {
        return new Settings(calls, timeoutMs).alter(target, set, remove, true);
    }

    /** All settings of a topic, a broker or the cluster, by name. */
    public CompletableFuture<List<ConfigSetting>> describeConfig(ConfigTarget target) {
        return new Settings(calls, timeoutMs).describe(target);
    }

    /** The log levels of a broker's running process, by logger; {@link ErrorCode#UNKNOWN_BROKER} if it is down. */
    public CompletableFuture<List<ConfigSetting>> describeLogLevels(int broker) {
        return new Settings(calls, timeoutMs).describeLogLevels(broker);
    }

    /**
     * Changes log levels of a broker's running process at once and until it ends, all or none.
     *
     * @param set levels by logger
     * @param remove loggers that return to the level that they had at the start
     */
    public CompletableFuture<Void> alterLogLevels(int broker, Map<String, String> set, Collection<String> remove) {
        return new Settings(calls, timeoutMs).alterLogLevels(broker, set, remove, false);
    }

    /** Checks what {@link #alterLogLevels} would say, and changes nothing. */
    public CompletableFuture<Void> validateLogLevels(int broker, Map<String, String> set, Collection<String> remove) {
        return new Settings(calls, timeoutMs).alterLogLevels(broker, set, remove, true);
    }

    /**
     * Moves leaderships to the preferred replicas.
     *
     * @param topic empty for all topics
     * @param partitions empty for all of the topic
     * @return how many partitions have a new leader
     */
    public CompletableFuture<Integer> electLeaders(String topic, Collection<Integer> partitions) {
        return elect(topic, partitions, ElectLeadersRequest.newBuilder());
    }

    /** As {@link #electLeaders}, but gives partitions without a leader any live replica. This can lose acknowledged records. */
    public CompletableFuture<Integer> electUncleanLeaders(String topic, Collection<Integer> partitions) {
        return elect(topic, partitions, ElectLeadersRequest.newBuilder().setUnclean(true));
    }

    /**
     * As {@link #electLeaders}, but gives each partition that has {@linkplain PartitionDescription#dataLost lost data} the replica
     * with the longest log as its leader. The acknowledged records that this replica lacks are permanently lost.
     *
     * @param force also if a replica that may have more records is unavailable; otherwise such a partition keeps waiting
     */
    public CompletableFuture<Integer> acceptLoss(String topic, Collection<Integer> partitions, boolean force) {
        return elect(
                topic,
                partitions,
                ElectLeadersRequest.newBuilder().setAcceptLoss(true).setForce(force));
    }

    private CompletableFuture<Integer> elect(
            String topic, Collection<Integer> partitions, ElectLeadersRequest.Builder kind) {
        ElectLeadersRequest request =
                kind.setTopic(topic).addAllPartitions(partitions).build();
        return calls.changeTopics(
                        Rpc.ELECT_LEADERS,
                        List.of(topic),
                        ids -> request.toBuilder().setTopicId(ids.apply(topic)).build(),
                        ElectLeadersResponse::getError,
                        timeoutMs)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return answer.reply().getChanged();
                });
    }

    /**
     * Gives partitions other replicas, or goes back to those before (KIP-455): all of them or, if one is refused, none. Is
     * done when the reassignments have begun; {@link #listPartitionReassignments} tells which go on. Asking again for what
     * is under way, or done, does nothing.
     *
     * @param changes for each partition the ids of the brokers that shall hold a copy, the preferred leader first; empty to
     *     cancel the reassignment that is under way
     * @return where the replicas go, in the order of the changes
     */
    public CompletableFuture<List<PartitionReassignment>> alterPartitionReassignments(
            Map<TopicPartition, Optional<List<Integer>>> changes) {
        return new Reassignments(calls, this, timeoutMs).alter(changes, false);
    }

    /** Checks what {@link #alterPartitionReassignments} would say, and changes nothing. */
    public CompletableFuture<List<PartitionReassignment>> validatePartitionReassignments(
            Map<TopicPartition, Optional<List<Integer>>> changes) {
        return new Reassignments(calls, this, timeoutMs).alter(changes, true);
    }

    /** The reassignments under way, by topic and partition. */
    public CompletableFuture<List<PartitionReassignment>> listPartitionReassignments() {
        return listPartitionReassignments(List.of());
    }

    /**
     * Those of some topics; {@link ErrorCode#UNKNOWN_TOPIC} if there is none of some name.
     *
     * @param topics names; empty for all
     */
    public CompletableFuture<List<PartitionReassignment>> listPartitionReassignments(Collection<String> topics) {
        return new Reassignments(calls, this, timeoutMs).list(topics);
    }

    /** The cluster's feature level, and which levels its nodes know. */
    public CompletableFuture<FeatureDescription> describeFeatures() {
        return new Features(calls, timeoutMs).describe();
    }

    /**
     * Raises the feature level to the newest that any node knows, and completes with it. There is no way back: older releases
     * cannot join from then on. {@link ErrorCode#UNSUPPORTED_VERSION} if a node does not know the level, or is down.
     */
    public CompletableFuture<Integer> upgradeFeatures() {
        return upgradeFeatures(List.of());
    }

    /**
     * As above, without waiting for nodes that are lost.
     *
     * @param gone node ids of nodes that are down, and will not come back with an older release
     */
    public CompletableFuture<Integer> upgradeFeatures(Collection<Integer> gone) {
        return new Features(calls, timeoutMs).upgrade(gone, false);
    }

    /** Checks what {@link #upgradeFeatures(Collection)} would say, and changes nothing. */
    public CompletableFuture<Integer> validateFeatureUpgrade(Collection<Integer> gone) {
        return new Features(calls, timeoutMs).upgrade(gone, true);
    }

    /**
     * Changes who votes in the metadata quorum, or who of them is the controller. That may take longer than a call: asking again
     * tells how it stands, and does nothing if it is done. {@link ErrorCode#QUORUM_CHANGE_REFUSED}, {@link
     * ErrorCode#UNKNOWN_BROKER}.
     *
     * @return empty when it is done; else, after a second, what it is waiting for
     */
    public CompletableFuture<Optional<String>> alterQuorum(QuorumChange change) {
        return alterQuorum(change, false);
    }

    /** Checks what {@link #alterQuorum} would say at once, and changes nothing. */
    public CompletableFuture<Void> validateQuorum(QuorumChange change) {
        return alterQuorum(change, true).thenApply(done -> null);
    }

    private CompletableFuture<Optional<String>> alterQuorum(QuorumChange change, boolean validateOnly) {
        return call(Rpc.ALTER_QUORUM, change.request(validateOnly), AlterQuorumResponse::getError, true)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return answer.reply().getDone()
                            ? Optional.empty()
                            : Optional.of(answer.reply().getProgress());
                });
    }

    /**
     * Works out which partitions should have other replicas or another leader, and changes nothing: carry it out with {@link
     * #alterPartitionReassignments}, then {@link #electLeaders}.
     *
     * @param leavingBrokers ids of brokers whose replicas shall go elsewhere; empty to even out all brokers
     */
    public CompletableFuture<BalancePlan> planBalance(Collection<Integer> leavingBrokers) {
        PlanBalanceRequest request = PlanBalanceRequest.newBuilder()
                .addAllLeavingBrokers(leavingBrokers)
                .build();
        return calls.patient()
                .call(Rpc.PLAN_BALANCE, request, PlanBalanceResponse::getError, false, timeoutMs)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return BalancePlan.of(answer.reply());
                });
    }

    /**
     * Works out how topics would be spread over certain brokers with as few copies as that takes, and changes nothing.
     * {@link ErrorCode#INVALID_REPLICA_ASSIGNMENT} where they do not fit, {@link ErrorCode#UNKNOWN_TOPIC}, {@link
     * ErrorCode#UNKNOWN_BROKER}.
     *
     * @param brokers ids; empty for all that take partitions
     * @return all partitions of the topics, also those that stay as they are
     */
    public CompletableFuture<List<BalancePlan.PlannedPartition>> planReassignment(
            Collection<String> topics, Collection<Integer> brokers) {
        PlanReassignmentRequest request = PlanReassignmentRequest.newBuilder()
                .addAllTopics(topics)
                .addAllBrokers(brokers)
                .build();
        return calls.patient()
                .call(Rpc.PLAN_REASSIGNMENT, request, PlanReassignmentResponse::getError, false, timeoutMs)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return BalancePlan.partitions(answer.reply().getPartitionsList());
                });
    }

    /** What a broker's disks and replicas take; {@link ErrorCode#UNKNOWN_BROKER} also if it is down. */
    public CompletableFuture<BrokerStorage> describeStorage(int broker) {
        DescribeStorageRequest request =
                DescribeStorageRequest.newBuilder().setBroker(broker).build();
        return call(Rpc.DESCRIBE_STORAGE, request, DescribeStorageResponse::getError, false)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return BrokerStorage.of(answer.reply());
                });
    }

    /** A broker's view of tiered storage, with the tiered partitions that it leads. Fails as {@link #describeStorage} does. */
    public CompletableFuture<RemoteStorageStatus> describeRemoteStorage(int broker) {
        DescribeStorageRequest request =
                DescribeStorageRequest.newBuilder().setBroker(broker).build();
        return call(Rpc.DESCRIBE_STORAGE, request, DescribeStorageResponse::getError, false)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return answer.reply().getRemote();
                });
    }

    /** One step of a restore from tiered storage. Repeat it with the response's cursor until that is empty. */
    public CompletableFuture<RestoreResponse> restore(RestoreRequest request) {
        return calls.patient()
                .call(Rpc.RESTORE, request, RestoreResponse::getError, true, timeoutMs)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return answer.reply();
                });
    }

    /** What a broker contributes to {@code lograft cluster health}; {@link ErrorCode#UNKNOWN_BROKER} also if it is down. */
    public CompletableFuture<List<BrokerProblem>> describeProblems(int broker) {
        DescribeProblemsRequest request =
                DescribeProblemsRequest.newBuilder().setBroker(broker).build();
        return call(Rpc.DESCRIBE_PROBLEMS, request, DescribeProblemsResponse::getError, false)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return answer.reply().getProblemsList();
                });
    }

    /** The limits at which a broker has refused clients in the last minute; {@link ErrorCode#UNKNOWN_BROKER} also if it is down. */
    public CompletableFuture<List<BrokerLimit>> describeLimits(int broker) {
        DescribeLimitsRequest request =
                DescribeLimitsRequest.newBuilder().setBroker(broker).build();
        return call(Rpc.DESCRIBE_LIMITS, request, DescribeLimitsResponse::getError, false)
                .thenApply(answer -> {
                    Failures.check(answer.reply().getError());
                    return answer.reply().getReachedList().stream()
                            .map(limit -> new BrokerLimit(limit.getName(), limit.getEffect(), limit.getRemedy()))
                            .toList();
                });
    }

    /**
     * Forgets a broker that is down for good, with its settings. {@link ErrorCode#NOT_ALLOWED} while it is in service or has
     * replicas, or its node votes in the metadata quorum, {@link ErrorCode#UNKNOWN_BROKER}.
     */
    public CompletableFuture<Void> unregisterBroker(int broker) {
        return unregisterBroker(broker, false);
    }

    /** Checks what {@link #unregisterBroker} would say, and changes nothing. */
    public CompletableFuture<Void> validateUnregistration(int broker) {
        return unregisterBroker(broker, true);
    }

    private CompletableFuture<Void> unregisterBroker(int broker, boolean validateOnly) {
        UnregisterBrokerRequest request = UnregisterBrokerRequest.newBuilder()
                .setBroker(broker)
                .setValidateOnly(validateOnly)
                .build();
        return call(Rpc.UNREGISTER_BROKER, request, UnregisterBrokerResponse::getError, true)
                .thenApply(answer -> {
                    Error error = answer.reply().getError();
                    boolean ownWork = answer.doubted() && Failures.code(error) == ErrorCode.UNKNOWN_BROKER;
                    if (!ownWork) {
                        Failures.check(error);
                    }
                    return null;
                });
    }

    /** All groups of the cluster, by name. */
    public CompletableFuture<List<GroupSummary>> listGroups() {
        return groups.list(timeoutMs);
    }

    /** A group with its members, and how far it has come; {@link ErrorCode#UNKNOWN_GROUP}. */
    public CompletableFuture<GroupDescription> describeGroup(String group) {
        return groups.describe(group, timeoutMs);
    }

    /** Forgets a group and its offsets; {@link ErrorCode#UNKNOWN_GROUP}, {@link ErrorCode#GROUP_NOT_EMPTY}. */
    public CompletableFuture<Void> deleteGroup(String group) {
        return groups.delete(group, timeoutMs);
    }

    /** How far a group has come, by partition; nothing for a group that does not exist. */
    public CompletableFuture<Map<TopicPartition, OffsetAndMetadata>> listGroupOffsets(String group) {
        return groups.offsets(group, List.of(), timeoutMs);
    }

    /**
     * Says from where a group without members will read on; makes the group if need be. {@link
     * ErrorCode#GROUP_NOT_EMPTY}, {@link ErrorCode#UNKNOWN_TOPIC}.
     */
    public CompletableFuture<Void> alterGroupOffsets(String group, Map<TopicPartition, OffsetAndMetadata> offsets) {
        return groups.alterOffsets(group, offsets, timeoutMs);
    }

    /**
     * Forgets how far a group has come in partitions that none of its members reads; {@link ErrorCode#UNKNOWN_GROUP},
     * {@link ErrorCode#GROUP_NOT_EMPTY}.
     */
    public CompletableFuture<Void> deleteGroupOffsets(String group, Collection<TopicPartition> partitions) {
        return partitions.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : groups.deleteOffsets(group, partitions, timeoutMs);
    }

    /** All transactional IDs whose coordinator is available, sorted. */
    public CompletableFuture<List<TransactionDescription>> listTransactions() {
        return listTransactions(List.of());
    }

    /** As {@link #listTransactions()}, restricted to these producer IDs unless there are none. */
    public CompletableFuture<List<TransactionDescription>> listTransactions(Collection<Long> producerIds) {
        return transactions.list(producerIds, timeoutMs);
    }

    /** The latest transaction of this ID. {@link ErrorCode#UNKNOWN_TRANSACTIONAL_ID}. */
    public CompletableFuture<TransactionDescription> describeTransaction(String transactionalId) {
        return transactions.describe(transactionalId, timeoutMs);
    }

    /** Aborts this ID's open transaction. {@link ErrorCode#INVALID_TRANSACTION_STATE} if it has none. */
    public CompletableFuture<Void> abortTransaction(String transactionalId) {
        return transactions.abort(transactionalId, timeoutMs);
    }

    /** Aborts a transaction in one partition only. This breaks atomicity if a coordinator still has it open. */
    public CompletableFuture<Void> abortHangingTransaction(ProducerDescription producer) {
        return transactions.abortHanging(producer, timeoutMs);
    }

    /** The producers that a partition remembers, those with open transactions first. */
    public CompletableFuture<List<ProducerDescription>> describeProducers(TopicPartition partition) {
        return transactions.producers(partition, timeoutMs);
    }

    /** For each partition with open transactions, the producer of the oldest one, at which read_committed consumers wait. */
    public CompletableFuture<List<ProducerDescription>> describeOldestTransactions() {
        return transactions.oldestOpen(timeoutMs);
    }

    /** For each partition the first offset that its log holds. */
    public CompletableFuture<Map<TopicPartition, Long>> beginningOffsets(Collection<TopicPartition> partitions) {
        return offsets(offsets, partitions, OffsetSpec.EARLIEST);
    }

    /** For each partition the offset that follows its last committed record, once its leader knows that. */
    public CompletableFuture<Map<TopicPartition, Long>> endOffsets(Collection<TopicPartition> partitions) {
        return offsets(offsets, partitions, OffsetSpec.LATEST);
    }

    /** As {@link #endOffsets}, but not beyond the first record of an open transaction: how far a consumer reads by default. */
    public CompletableFuture<Map<TopicPartition, Long>> lastStableOffsets(Collection<TopicPartition> partitions) {
        return offsets(offsets.readCommitted(), partitions, OffsetSpec.LATEST);
    }

    /** For each partition the first record whose time stamp (ms since 1970 UTC) is this or later; none without one. */
    public CompletableFuture<Map<TopicPartition, OffsetAndTimestamp>> offsetsForTimes(
            Map<TopicPartition, Long> timestampsMs) {
        Map<TopicPartition, OffsetSpec> wanted = new LinkedHashMap<>();
        timestampsMs.forEach((partition, timestampMs) -> wanted.put(partition, OffsetSpec.at(timestampMs)));
        return offsets.ask(wanted, timeoutMs).thenApply(PartitionOffsets::times);
    }

    private CompletableFuture<Map<TopicPartition, Long>> offsets(
            PartitionOffsets lookup, Collection<TopicPartition> partitions, OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> wanted = new LinkedHashMap<>();
        partitions.forEach(partition -> wanted.put(partition, spec));
        return lookup.ask(wanted, timeoutMs).thenApply(found -> {
            Map<TopicPartition, Long> result = new LinkedHashMap<>();
            found.forEach((partition, offset) -> result.put(partition, offset.offset()));
            return result;
        });
    }

    private CompletableFuture<TopicDescription> create(NewTopic topic, boolean validateOnly) {
        CreateTopicRequest request = CreateTopicRequest.newBuilder()
                .setName(topic.name())
                .setPartitions(topic.partitions())
                .setReplicationFactor(topic.replicationFactor())
                .putAllConfigs(topic.configs())
                .setValidateOnly(validateOnly)
                .build();
        return call(Rpc.CREATE_TOPIC, request, CreateTopicResponse::getError, true)
                .thenCompose(answer -> {
                    Error error = answer.reply().getError();
                    if (answer.doubted() && !validateOnly && Failures.code(error) == ErrorCode.TOPIC_EXISTS) {
                        return describeTopic(topic.name())
                                .thenApply(found -> acceptIf(isAsAsked(found, topic), found, error));
                    }
                    Failures.check(error);
                    return CompletableFuture.completedFuture(
                            Descriptions.topic(answer.reply().getTopic()));
                });
    }

    private static boolean isAsAsked(TopicDescription found, NewTopic asked) {
        boolean partitions =
                asked.partitions() == NewTopic.DEFAULT || found.partitions().size() == asked.partitions();
        boolean factor = asked.replicationFactor() == NewTopic.DEFAULT
                || found.partitions().stream().allMatch(p -> p.replicas().size() == asked.replicationFactor());
        return partitions && factor && found.configs().equals(asked.configs());
    }

    private static <T> T acceptIf(boolean asAsked, T found, Error error) {
        if (!asAsked) {
            Failures.check(error);
        }
        return found;
    }

    private <Q, P> CompletableFuture<Answer<P>> call(
            CallType<Q, P> type, Q request, Function<P, Error> errorOf, boolean change) {
        return calls.call(type, request, errorOf, change, timeoutMs);
    }
}
