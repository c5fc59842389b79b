package io.lograft.features.links.kafka;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicId;
import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.broker.request.Messages;
import io.lograft.features.links.copy.Source;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclOperation;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A source that speaks Kafka's protocol. The versions used are those that Kafka has had from 2.4 to 4. */
public final class KafkaSource implements Source {
    private static final byte TOPIC_RESOURCE = 2;
    private static final byte GROUP_RESOURCE = 32;
    private static final byte DEFAULT_CONFIG = 5;
    private static final byte ANY = 1;

    private final Wire wire;
    private final Brokers brokers;
    private final SourceLogs logs;
    private final SourceGroups groups;
    private final SourceQueues queues;

    public KafkaSource(Wire wire, List<Address> bootstrap) {
        this.wire = wire;
        this.brokers = new Brokers(wire, bootstrap);
        this.logs = new SourceLogs(wire, brokers);
        this.groups = new SourceGroups(brokers);
        this.queues = new SourceQueues(brokers, this);
    }

    @Override
    public void expect(String clusterId) {
        brokers.expect(clusterId);
    }

    @Override
    public CompletableFuture<Cluster> describe(@Nullable Collection<String> topics) {
        return brokers.describe(metadata(topics)).thenApply(this::cluster);
    }

    @Override
    public CompletableFuture<Cluster> describeAt(Address broker, Collection<String> topics) {
        return brokers.describe(broker, metadata(topics)).thenApply(this::cluster);
    }

    private static MetadataRequestData metadata(@Nullable Collection<String> topics) {
        return new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setIncludeTopicAuthorizedOperations(true)
                .setTopics(
                        topics == null
                                ? null
                                : topics.stream()
                                        .map(name -> new MetadataRequestData.MetadataRequestTopic().setName(name))
                                        .toList());
    }

    private Cluster cluster(MetadataResponseData response) {
        Map<Integer, Address> addresses = new TreeMap<>();
        response.brokers().forEach(broker -> addresses.put(broker.nodeId(), new Address(broker.host(), broker.port())));
        brokers.learn(List.copyOf(addresses.values()));
        Map<String, Topic> found = new TreeMap<>();
        response.topics().stream()
                .filter(topic -> topic.errorCode() == Errors.NONE.code()
                        && !topic.partitions().isEmpty())
                .forEach(topic -> found.put(topic.name(), topic(topic, addresses)));
        return new Cluster(
                Objects.requireNonNullElse(response.clusterId(), ""), List.copyOf(addresses.values()), found);
    }

    private static Topic topic(MetadataResponseData.MetadataResponseTopic topic, Map<Integer, Address> addresses) {
        Uuid uuid = topic.topicId();
        ByteString id = uuid.equals(Uuid.ZERO_UUID)
                ? ByteString.EMPTY
                : Messages.bytes(new TopicId(uuid.getMostSignificantBits(), uuid.getLeastSignificantBits()));
        Map<Integer, Partition> led = new TreeMap<>();
        for (var partition : topic.partitions()) {
            Address leader = addresses.get(partition.leaderId());
            if (leader != null) {
                led.put(
                        partition.partitionIndex(),
                        new Partition(
                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                id,
                                leader,
                                partition.leaderEpoch()));
            }
        }
        int rights = topic.topicAuthorizedOperations();
        return new Topic(
                topic.name(),
                id,
                topic.partitions().size(),
                led,
                rights == Integer.MIN_VALUE || (rights & (1 << AclOperation.ACL_OPERATION_READ_VALUE)) != 0);
    }

    @Override
    public CompletableFuture<List<Fetched>> fetch(List<Read> reads, int bytesMax, int waitMs) {
        return logs.fetch(reads, bytesMax, waitMs);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> offsets(Collection<Partition> partitions, Bound bound) {
        return logs.offsets(partitions, bound);
    }

    @Override
    public CompletableFuture<EpochEnd> epochEnd(Partition partition, int epoch) {
        return logs.epochEnd(partition, epoch);
    }

    @Override
    public CompletableFuture<Map<String, Settings>> settings(Collection<String> topics, List<String> keys) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(topics.stream()
                        .map(name -> new DescribeConfigsRequestData.DescribeConfigsResource()
                                .setResourceType(TOPIC_RESOURCE)
                                .setResourceName(name)
                                .setConfigurationKeys(keys.isEmpty() ? null : keys))
                        .toList());
        return brokers.askLast(request, 2, 4, DescribeConfigsResponseData.class).thenApply(response -> {
            Map<String, Settings> found = new TreeMap<>();
            for (var topic : response.results()) {
                if (topic.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code()
                        || topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
                    continue;
                }
                Brokers.check(topic.errorCode(), "the settings of topic " + Values.shown(topic.resourceName()));
                found.put(topic.resourceName(), settingsOf(topic));
            }
            return found;
        });
    }

    @Override
    public CompletableFuture<Settings> groupSettings(Group group) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType(GROUP_RESOURCE)
                        .setResourceName(group.name())
                        .setConfigurationKeys(null)));
        return brokers.askLast(request, 2, 4, DescribeConfigsResponseData.class).thenApply(response -> {
            var result = response.results().get(0);
            Brokers.check(result.errorCode(), "DescribeConfigs on group " + Values.shown(group.name()));
            return settingsOf(result);
        });
    }

    private static Settings settingsOf(DescribeConfigsResponseData.DescribeConfigsResult result) {
        Settings settings = new Settings(new TreeMap<>(), new TreeSet<>());
        result.configs().stream().filter(config -> config.value() != null).forEach(config -> {
            settings.values().put(config.name(), config.value());
            if (config.configSource() != DEFAULT_CONFIG) {
                settings.explicit().add(config.name());
            }
        });
        return settings;
    }

    @Override
    public CompletableFuture<List<Group>> groups() {
        return describe(List.of()).thenCompose(cluster -> groups.list(cluster.brokers()));
    }

    @Override
    public CompletableFuture<Optional<Address>> coordinator(String group) {
        return groups.coordinator(group);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Committed>> committed(Group group, Set<String> topics) {
        return group.isQueue() ? queues.startOffsets(group, topics) : groups.committed(group);
    }

    @Override
    public CompletableFuture<Set<TopicPartition>> withoutOffset(Group group, Set<TopicPartition> partitions) {
        Map<String, List<Integer>> byTopic = partitions.stream()
                .collect(Collectors.groupingBy(
                        TopicPartition::topic,
                        TreeMap::new,
                        Collectors.mapping(TopicPartition::partition, Collectors.toList())));
        return group.isQueue() ? queues.withoutOffset(group, byTopic) : groups.withoutOffset(group, byTopic);
    }

    @Override
    public CompletableFuture<Set<String>> assigned(Group group) {
        return group.isQueue() ? queues.assigned(group) : groups.assigned(group);
    }

    @Override
    public CompletableFuture<List<Acl>> acls() {
        DescribeAclsRequestData all = new DescribeAclsRequestData()
                .setResourceTypeFilter(ANY)
                .setResourceNameFilter(null)
                .setPatternTypeFilter(ANY)
                .setPrincipalFilter(null)
                .setHostFilter(null)
                .setOperation(ANY)
                .setPermissionType(ANY);
        return brokers.askLast(all, 1, 3, DescribeAclsResponseData.class).thenApply(response -> {
            if (response.errorCode() != Errors.SECURITY_DISABLED.code()) {
                Brokers.check(response.errorCode(), "the list of ACLs");
            }
            return response.resources().stream()
                    .flatMap(resource -> resource.acls().stream()
                            .map(acl -> Acl.newBuilder()
                                    .setResourceTypeValue(resource.resourceType())
                                    .setResourceName(resource.resourceName())
                                    .setPatternTypeValue(resource.patternType())
                                    .setPrincipal(acl.principal())
                                    .setHost(acl.host())
                                    .setOperationValue(acl.operation())
                                    .setPermissionValue(acl.permissionType())
                                    .build()))
                    .toList();
        });
    }

    private static <T> Function<Throwable, T> ifRefused(T unknown) {
        return failure -> {
            var unused = LoopFutures.expected(failure);
            return unknown;
        };
    }

    @Override
    public CompletableFuture<Accounts> accounts() {
        var users = brokers.askLast(
                        new DescribeUserScramCredentialsRequestData().setUsers(null),
                        0,
                        0,
                        DescribeUserScramCredentialsResponseData.class)
                .exceptionally(ifRefused(new DescribeUserScramCredentialsResponseData()));
        var quotas = brokers.askLast(
                        new DescribeClientQuotasRequestData(), 0, 1, DescribeClientQuotasResponseData.class)
                .thenApply(response -> response.errorCode() != Errors.NONE.code()
                        ? -1
                        : response.entries() == null ? 0 : response.entries().size())
                .exceptionally(ifRefused(-1));
        var tokens = brokers.askLast(
                        new DescribeDelegationTokenRequestData().setOwners(null),
                        1,
                        3,
                        DescribeDelegationTokenResponseData.class)
                .thenApply(response -> response.tokens().size())
                .exceptionally(ifRefused(0));
        return LoopFutures.allDone(List.of(users, quotas, tokens))
                .thenApply(nothing -> new Accounts(
                        users.join().results().stream()
                                .map(user -> user.user())
                                .collect(Collectors.toCollection(TreeSet::new)),
                        quotas.join(),
                        tokens.join()));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Long>> sizes() {
        return describe(List.of())
                .thenCompose(cluster -> LoopFutures.all(cluster.brokers().stream()
                        .map(broker -> brokers.ask(
                                broker,
                                new DescribeLogDirsRequestData().setTopics(null),
                                1,
                                4,
                                DescribeLogDirsResponseData.class))
                        .toList()))
                .thenApply(responses -> {
                    Map<TopicPartition, Long> sizes = new TreeMap<>();
                    for (DescribeLogDirsResponseData response : responses) {
                        Brokers.check(
                                response.results().isEmpty()
                                        ? Errors.CLUSTER_AUTHORIZATION_FAILED.code()
                                        : response.errorCode(),
                                "its log directories");
                        response.results().stream()
                                .flatMap(directory -> directory.topics().stream())
                                .forEach(topic -> topic.partitions()
                                        .forEach(partition -> sizes.merge(
                                                new TopicPartition(topic.name(), partition.partitionIndex()),
                                                partition.partitionSize(),
                                                Math::max)));
                    }
                    return sizes;
                });
    }

    @Override
    public void close() {
        wire.close();
    }
}
