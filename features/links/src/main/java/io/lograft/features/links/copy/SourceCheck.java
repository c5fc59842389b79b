package io.lograft.features.links.copy;

import io.lograft.base.Chunks;
import io.lograft.base.Decision;
import io.lograft.base.LoopFutures;
import io.lograft.base.TopicId;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.AclTable;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.CreateTopic;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.metadata.op.MirroredAcls;
import io.lograft.metadata.op.MirroredSettings;
import io.lograft.metadata.op.TierConfigs;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.SourceTopic;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.Acl;
import io.lograft.proto.v1.AclPermission;
import io.lograft.proto.v1.CheckLinkResponse;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.DescribeStorageRequest;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Examines a source for a link that does not exist yet, and changes nothing. */
final class SourceCheck {
    private static final int FINDINGS_MAX = 1_000;

    private final LocalCluster cluster;
    private final Source source;
    private final ClusterLink link;
    private final CheckLinkResponse.Builder report =
            CheckLinkResponse.newBuilder().setBytes(-1);
    private final Set<String> obstacles = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private ClusterImage planned;

    SourceCheck(LocalCluster cluster, Source source, ClusterLink link) {
        this.cluster = cluster;
        this.source = source;
        this.link = link;
        this.planned = cluster.image();
    }

    /** Connects, and refuses this cluster itself. */
    static CompletableFuture<Source.Cluster> connect(LocalCluster cluster, Source source) {
        return source.describe(null).handle((found, failure) -> {
            if (failure != null) {
                throw LinkChanges.refused(LoopFutures.message(failure));
            }
            if (found.id().equals(cluster.image().clusterId())) {
                throw LinkChanges.refused(
                        "the source is this cluster itself; give the other cluster's address with --from");
            }
            return found;
        });
    }

    CompletableFuture<CheckLinkResponse> run(Map<String, String> properties) {
        TopicChoice choice = TopicChoice.of(cluster.image(), link);
        return connect(cluster, source)
                .thenCompose(found -> {
                    List<Source.Topic> topics = found.topics().values().stream()
                            .filter(topic -> choice.copies(topic.name()))
                            .toList();
                    warnings.addAll(choice.omissions(found.topics().keySet()));
                    Set<String> names = topics.stream().map(Source.Topic::name).collect(Collectors.toSet());
                    report.setTopics(topics.size())
                            .setPartitions(topics.stream()
                                    .mapToInt(Source.Topic::partitions)
                                    .sum());
                    if (topics.isEmpty()) {
                        obstacles.add(
                                "no topic that the link may describe matches; check the pattern, and the link's rights at the source");
                    }
                    return LoopFutures.all(List.of(
                            source.accounts().thenAccept(this::checkAccounts),
                            LoopFutures.reporting(
                                    problem -> obstacles.add("the schemas cannot be copied: " + problem),
                                    () -> link.getSchemas()
                                            ? cluster.onLoop(cluster.node()
                                                    .schemas()
                                                    .check(
                                                            properties,
                                                            new LinkedSubjects(cluster.image(), link.getName())))
                                            : LoopFutures.done()),
                            LoopFutures.reporting(
                                    obstacles::add,
                                    () -> LoopFutures.each(Chunks.of(topics, 100), 1, this::checkTopics)),
                            LoopFutures.reporting(
                                    problem -> warnings.add("the topics' size is unknown: " + problem),
                                    () -> checkSpace(names)),
                            LoopFutures.reporting(
                                    problem -> obstacles.add("the groups cannot be listed: " + problem),
                                    () -> source.groups()
                                            .thenAccept(this::checkGroups)
                                            .thenCompose(listed -> checkOffsets(names))),
                            LoopFutures.reporting(
                                    problem -> (link.getAcls() ? obstacles : warnings)
                                            .add(
                                                    "the ACLs cannot be listed (" + problem
                                                            + "); without Describe on the source cluster, only the groups that the link may describe are copied"),
                                    () -> source.acls().thenAccept(acls -> checkAcls(acls, names)))));
                })
                .thenApply(checked -> report.addAllObstacles(
                                obstacles.stream().limit(FINDINGS_MAX).toList())
                        .addAllWarnings(warnings.stream().limit(FINDINGS_MAX).toList())
                        .build());
    }

    private CompletableFuture<Void> checkTopics(List<Source.Topic> topics) {
        return source.settings(topics.stream().map(Source.Topic::name).toList(), List.of())
                .thenCompose(settings -> LoopFutures.each(
                        topics,
                        topics.size(),
                        topic -> LoopFutures.reporting(
                                problem -> obstacles.add("topic '" + topic.name() + "': " + problem),
                                () -> checkTopic(topic, settings.get(topic.name())))));
    }

    private CompletableFuture<?> checkTopic(Source.Topic topic, Source.@Nullable Settings settings) {
        SourceTopic copy = TopicSync.copyOf(cluster.image(), topic, settings);
        Source.Settings known = Objects.requireNonNull(settings);
        known.explicit()
                .forEach(name -> MirroredSettings.problem(name, known.values().getOrDefault(name, ""))
                        .ifPresent(problem -> warnings.add("topic '" + topic.name() + "': " + name + "="
                                + Values.shown(known.values().getOrDefault(name, "")) + " " + problem)));
        if (topic.id().isEmpty()) {
            warnings.add(
                    "the source has no topic IDs, so a recreated topic is recognized only by its leader epoch and records");
        }
        if (known.values().getOrDefault("message.format.version", "").matches("0\\.([89]|10)\\b.*")) {
            obstacles.add("topic '" + topic.name()
                    + "' has a message format from before Kafka 0.11; use `lograft migrate` for it");
        }
        TopicImage local = cluster.image().topic(topic.name());
        if (local != null) {
            return new TopicSync(cluster, source, "").originOf(topic, local).thenAccept(origin -> {
                if (origin.isEmpty()) {
                    throw LinkChanges.refused("a topic of this name exists here");
                }
                warnings.add(
                        "topic '" + topic.name() + "' was promoted from this cluster, and would become read-only here");
            });
        }
        TopicId id = new TopicId(1, planned.topics().size());
        Decision<MetadataRecord, CreateTopicResponse> creation =
                CreateTopic.decide(planned, new CreateTopic.Request(MirroredSettings.creation(copy), id), 0);
        if (creation.reply().hasError()) {
            throw LinkChanges.refused(creation.reply().getError().getMessage());
        }
        planned = planned.apply(creation.records(), ClusterImage.UNCOMMITTED, planned.term());
        if (TierConfigs.isEnabled(known.values())
                && !TierConfigs.isEnabled(planned.topic(id).configs())) {
            warnings.add("topic '" + topic.name()
                    + "' is tiered at the source, and its size counts only the local part; its copy would keep all of it on the disks, unless the cluster has "
                    + TierConfigs.DEFAULT_ENABLE + "=true");
        }
        return LoopFutures.done();
    }

    private CompletableFuture<Void> checkSpace(Set<String> topics) {
        return source.sizes()
                .thenCompose(sizes -> {
                    report.setBytes(sizes.entrySet().stream()
                            .filter(size -> topics.contains(size.getKey().topic()))
                            .mapToLong(Map.Entry::getValue)
                            .sum());
                    return LoopFutures.all(cluster.brokers().stream()
                            .map(broker -> cluster.ask(
                                    broker,
                                    Rpc.DESCRIBE_STORAGE,
                                    DescribeStorageRequest.newBuilder()
                                            .setBroker(broker)
                                            .build()))
                            .toList());
                })
                .thenAccept(brokers -> {
                    long free = brokers.stream()
                            .flatMap(broker -> broker.getDirectoriesList().stream())
                            .mapToLong(disk -> Math.max(0, disk.getFreeBytes() - disk.getReserveBytes()))
                            .sum();
                    long needed = report.getBytes() * MirroredSettings.replicationFactor(cluster.image());
                    if (needed > free) {
                        obstacles.add("the replicas need " + needed + " bytes, and the brokers here have " + free
                                + " free; add disks, or link fewer topics");
                    }
                });
    }

    private CompletableFuture<Void> checkOffsets(Set<String> topics) {
        GroupOffsets groups = new GroupOffsets(cluster, source);
        return groups.read(
                topics,
                obstacles::add,
                (group, committed) -> LoopFutures.reporting(warnings::add, () -> groups.requireSettings(group)));
    }

    private void checkGroups(List<Source.Group> groups) {
        groups.stream()
                .filter(group -> group.type().equals("streams"))
                .forEach(group -> warnings.add("group " + Values.shown(group.name())
                        + " uses the streams group protocol; set group.protocol=classic in its application"));
    }

    private void checkAcls(List<Acl> acls, Set<String> topics) {
        List<Acl> needed =
                acls.stream().filter(acl -> MirroredAcls.concerns(acl, topics)).toList();
        if (!needed.isEmpty() && !link.getAcls()) {
            warnings.add(
                    needed.size() + " ACLs of the source concern these topics and their clients; --acls copies them");
        }
        if (link.getAcls()) {
            Set<Acl> theirs = Set.copyOf(needed);
            MirroredAcls.grants(cluster.image(), topics).stream()
                    .filter(acl -> !theirs.contains(acl))
                    .forEach(acl -> warnings.add("an ACL here gives " + Values.shown(acl.getPrincipal())
                            + " a right on " + Values.shown(acl.getResourceName())
                            + " that the source does not; delete it if it was revoked there"));
        }
        for (Acl acl : needed) {
            String user = acl.getPrincipal().replaceFirst("^" + AclTable.USER_PREFIX, "");
            MirroredAcls.problem(acl)
                    .ifPresent(problem -> (link.getAcls() && acl.getPermission() == AclPermission.ACL_PERMISSION_DENY
                                    ? obstacles
                                    : warnings)
                            .add("an ACL cannot be copied: " + problem));
            if (!user.equals(acl.getPrincipal()) && !user.equals(AclTable.WILDCARD)) {
                checkUser(user);
            }
        }
    }

    private void checkAccounts(Source.Accounts accounts) {
        List<String> absent = accounts.users().stream()
                .filter(user -> !cluster.image().security().users().containsKey(user))
                .toList();
        if (!absent.isEmpty()) {
            warnings.add(absent.size() + " users have a password at the source and none here, such as "
                    + Values.shown(absent.get(0)) + "; create those that you need");
        }
        if (accounts.quotas() < 0) {
            warnings.add(
                    "the source's client quotas cannot be listed, and are not copied; listing needs Kafka 2.6 and DescribeConfigs on the cluster");
        } else if (accounts.quotas() > 0) {
            warnings.add("the source has " + accounts.quotas()
                    + " client quotas, which are not copied; set them with `lograft quota`");
        }
        if (accounts.delegationTokens() > 0) {
            warnings.add("the source has " + accounts.delegationTokens()
                    + " delegation tokens, which are not supported; give their clients another login");
        }
    }

    private void checkUser(String user) {
        if (!cluster.image().security().users().containsKey(user)) {
            warnings.add("user " + Values.shown(user)
                    + " has no password here; create it, unless it logs in with a certificate, a token or Kerberos");
        }
    }
}
