package io.lograft.features.links.copy;

import io.lograft.base.LoopFutures;
import io.lograft.base.TopicPartition;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.metadata.op.MirroredAcls;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.internal.v1.SourceAcls;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Follows everything of a link but its records, in rounds, while this broker is the link's coordinator. */
final class LinkCoordinator {
    private static final Logger LOG = LogManager.getLogger(LinkCoordinator.class);
    private static final long INTERVAL_MS = 2_000;
    private static final long SCHEMA_INTERVAL_MS = 30_000;
    static final int PROBLEMS_MAX = 100;

    private final LocalCluster cluster;
    private final LinkFetcher link;
    private final SchemaCopy.Rounds schemas;
    private List<String> problems = List.of();
    private List<String> schemaProblems = List.of();

    /** The groups' partitions in which the source had no offset in the last round, and in this one. A deletion needs both. */
    private Set<Map.Entry<String, TopicPartition>> lackedBefore = Set.of();

    private Set<Map.Entry<String, TopicPartition>> lacked = Set.of();
    private boolean closed;

    LinkCoordinator(LocalCluster cluster, LinkFetcher link) {
        this.cluster = cluster;
        this.link = link;
        this.schemas = cluster.node().schemas().rounds();
        cluster.loop().execute(this::round);
        cluster.loop().execute(this::schemaRound);
    }

    List<String> problems() {
        return Stream.concat(problems.stream(), schemaProblems.stream()).toList();
    }

    void close() {
        closed = true;
    }

    /** For a moment two brokers can take themselves for it, which is harmless. */
    private boolean isActive() {
        List<Integer> brokers = cluster.brokers();
        return link.isRunning()
                && !brokers.isEmpty()
                && brokers.get(Math.floorMod(link.name().hashCode(), brokers.size()))
                        == cluster.node().brokerId();
    }

    private void round() {
        lackedBefore = lacked;
        lacked = new HashSet<>();
        Set<String> found = new LinkedHashSet<>();
        Consumer<String> report = problem -> {
            if (found.size() < PROBLEMS_MAX) {
                found.add(problem);
            }
        };
        LoopFutures.detach(
                cluster.loop(),
                LoopFutures.reporting(report, () -> isActive() ? follow(report) : LoopFutures.done())
                        .thenRun(() -> {
                            logNew(found, problems);
                            problems = List.copyOf(found);
                            if (!closed) {
                                cluster.loop().schedule(INTERVAL_MS, this::round);
                            }
                        }));
    }

    private CompletableFuture<Void> follow(Consumer<String> report) {
        Source source = link.source();
        return followTopics(cluster, link, report)
                .thenCompose(nothing -> LoopFutures.reporting(
                        problem -> report.accept("ACLs: " + problem), () -> followAcls(cluster, link)))
                .thenCompose(nothing -> LoopFutures.reporting(
                        problem -> report.accept("group offsets: " + problem), () -> followOffsets(source, report)));
    }

    static CompletableFuture<Void> followTopics(LocalCluster cluster, LinkFetcher link, Consumer<String> report) {
        Source source = link.source();
        TopicChoice choice = TopicChoice.of(cluster.image(), link.stored().getLink());
        return source.describe(null).thenCompose(found -> {
            Set<String> owned = mirrored(cluster, link);
            List<Source.Topic> topics = found.topics().values().stream()
                    .filter(topic -> choice.copies(topic.name()) || owned.contains(topic.name()))
                    .toList();
            if (topics.isEmpty() && owned.isEmpty() && link.stored().getPromotedCount() == 0) {
                report.accept("the pattern " + Values.shown(choice.pattern())
                        + " matches no topic that the link can see at the source, so it copies nothing;"
                        + " check the pattern and the link's rights there");
            }
            owned.stream()
                    .filter(name -> !found.topics().containsKey(name))
                    .sorted()
                    .forEach(name -> report.accept("topic '" + name + "' " + missing(link.name(), name)));
            return new TopicSync(cluster, source, link.name()).follow(topics, report);
        });
    }

    /** What to say of a mirror topic whose source is gone. Its deletion never follows, because this may be the only copy. */
    static String missing(String link, String topic) {
        return "is deleted at the source, or hidden from the link, and its records stay here; delete it, or keep it with `lograft link promote "
                + link + " --force --topics " + topic.replace(".", "[.]") + "`";
    }

    private static Set<String> mirrored(LocalCluster cluster, LinkFetcher link) {
        return cluster.topicsOf(link.name()).stream().map(TopicImage::name).collect(Collectors.toSet());
    }

    private CompletableFuture<Void> followOffsets(Source source, Consumer<String> report) {
        GroupOffsets offsets = new GroupOffsets(cluster, source);
        Set<String> topics = mirrored(cluster, link);
        if (topics.isEmpty()) {
            return LoopFutures.done();
        }
        Map<Source.Group, Map<TopicPartition, Source.Committed>> present = new HashMap<>();
        return Progress.gather(cluster, link.name())
                .thenCompose(progress -> offsets.read(
                                topics, problem -> report.accept("group offsets: " + problem), (group, committed) -> {
                                    present.put(group, committed);
                                    return offsets.write(group, committed, progress, false)
                                            .thenCompose(written -> offsets.requireSettings(group));
                                })
                        .thenCompose(nothing -> new DeletedOffsets(
                                        cluster, link, progress, topics, false, this::lacksAgain, hidden -> {})
                                .follow(present)));
    }

    private boolean lacksAgain(String group, TopicPartition partition) {
        lacked.add(Map.entry(group, partition));
        return lackedBefore.contains(Map.entry(group, partition));
    }

    static CompletableFuture<Void> followAcls(LocalCluster cluster, LinkFetcher link) {
        return !link.stored().getLink().getAcls()
                ? LoopFutures.done()
                : link.source().acls().thenCompose(acls -> {
                    MirroredAcls.revoked(link.stored(), acls)
                            .forEach(acl -> LOG.warn(
                                    "The source of link '{}' lacks an ACL of {} on {}. {}",
                                    link.name(),
                                    Values.shown(acl.getPrincipal()),
                                    Values.shown(acl.getResourceName()),
                                    MirroredAcls.concerns(acl, link.stored().getPromotedList())
                                            ? "It stays here, because promoted topics may need it."
                                            : "It is deleted here."));
                    return cluster.apply(LinkChange.newBuilder()
                            .setName(link.name())
                            .setAcls(SourceAcls.newBuilder().addAllAcls(acls)));
                });
    }

    private void logNew(Collection<String> found, List<String> known) {
        found.stream()
                .filter(problem -> !known.contains(problem))
                .forEach(problem -> LOG.warn("Link '{}': {}", link.name(), problem));
    }

    /** Ends with the link's last promotion, after which this cluster's registry is on its own. */
    private void schemaRound() {
        List<String> found = new ArrayList<>();
        boolean due = isActive() && !mirrored(cluster, link).isEmpty();
        LoopFutures.detach(
                cluster.loop(),
                LoopFutures.reporting(
                                problem -> found.add("schemas: " + problem),
                                () -> due ? followSchemas(cluster, link, schemas) : LoopFutures.done())
                        .thenRun(() -> {
                            logNew(found, schemaProblems);
                            schemaProblems = found;
                            if (!closed && link.stored().getLink().getSchemas()) {
                                cluster.loop().schedule(due ? SCHEMA_INTERVAL_MS : INTERVAL_MS, this::schemaRound);
                            }
                        }));
    }

    static CompletableFuture<?> followSchemas(LocalCluster cluster, LinkFetcher link, SchemaCopy.Rounds copy) {
        return link.stored().getLink().getSchemas()
                ? cluster.onLoop(copy.next(
                        LinkChanges.properties(link.stored()), new LinkedSubjects(cluster.image(), link.name())))
                : LoopFutures.done();
    }
}
