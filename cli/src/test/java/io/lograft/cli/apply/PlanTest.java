package io.lograft.cli.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.TopicId;
import io.lograft.base.text.TextFile;
import io.lograft.client.PartitionDescription;
import io.lograft.client.TopicDescription;
import io.lograft.proto.v1.AccessReason;
import io.lograft.proto.v1.Acl;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PlanTest {
    static final Caller ADMIN = new Caller(List.of("User:admin"), true, AccessReason.ACCESS_REASON_SUPER_USER);

    private static final Caller CI = new Caller(List.of("User:ci", "User:CN=ci"), true, AccessReason.ACCESS_REASON_ACL);

    static TopicDescription topic(String name, int partitions, Map<String, String> configs) {
        List<Integer> replicas = List.of(1, 2, 3);
        return new TopicDescription(
                name,
                new TopicId(1, 1),
                IntStream.range(0, partitions)
                        .mapToObj(index -> new PartitionDescription(
                                index, 1, 0, 0, replicas, replicas, List.of(), List.of(), List.of()))
                        .toList(),
                configs);
    }

    static Map<String, TopicDescription> topics(TopicDescription... topics) {
        Map<String, TopicDescription> byName = new TreeMap<>();
        Stream.of(topics).forEach(topic -> byName.put(topic.name(), topic));
        return byName;
    }

    private static ClusterContents cluster(TopicDescription... topics) {
        return new ClusterContents(
                Map.of(), topics(topics), Set.of(), Set.of(), true, Map.of(), RegistryContents.EMPTY);
    }

    static ClusterFile file(String text) {
        ClusterFileReader reader = new ClusterFileReader(Map.of("SECRET", "s"));
        reader.read(new TextFile("c.yaml", text), Path.of(""));
        assertEquals(List.of(), reader.problems());
        return reader.wanted();
    }

    static List<String> lines(List<Change> changes) {
        return changes.stream().map(Change::line).toList();
    }

    @Test
    void valuesThatTheClusterSpellsDifferentlyAreNoChange() {
        ClusterContents cluster = cluster(topic(
                "a",
                1,
                Map.of("retention.ms", "604800000", "cleanup.policy", "compact,delete", "compression.type", "gzip")));
        ClusterFile file = file(
                "topics: [{name: a, config: {retention.ms: 7d, cleanup.policy: 'compact, delete', compression.type: GZIP}}]");
        assertEquals(
                List.of(),
                Plan.of(file, cluster, ADMIN, Set.of(), Pruning.ON, true).changes());
    }

    @Test
    void onlyPruningRemovesTopicsAndSettings() {
        ClusterContents cluster = cluster(
                topic("a", 1, Map.of("retention.ms", "-1", "leader.replication.throttled.replicas", "*")),
                topic("b", 1, Map.of()));
        ClusterFile file = file("topics: [{name: a}]");
        List<String> removals = List.of("~ topic a: retention.ms -1 -> (default)", "- topic b: with all its records");
        assertEquals(
                List.of(),
                Plan.of(file, cluster, ADMIN, Set.of(), Pruning.OFF, true).changes());
        assertEquals(
                removals,
                lines(Plan.of(file, cluster, ADMIN, Set.of(), Pruning.OFF, true).unlisted()));
        assertEquals(
                removals,
                lines(Plan.of(file, cluster, ADMIN, Set.of(), Pruning.ON, true).changes()));
        assertEquals(
                List.of("c.yaml, line 1", "--prune"),
                Plan.of(file, cluster, ADMIN, Set.of(), Pruning.ON, true).checks().stream()
                        .map(Plan.Check::where)
                        .toList());
    }

    @Test
    void pruningKeepsTheTopicsOfServicesAndThoseThatTheFileExempts() {
        ClusterContents cluster = cluster(Stream.of(
                        "__consumer_offsets",
                        "_lograft-sql-default",
                        "etl-config",
                        "etl-offset",
                        "etl-status",
                        "app-changelog",
                        "order-status")
                .map(name -> topic(name, 1, Map.of()))
                .toArray(TopicDescription[]::new));
        assertEquals(
                List.of("- topic order-status: with all its records"),
                lines(Plan.of(
                                file("topics: []\nkeepTopics: ['*-changelog']"),
                                cluster,
                                ADMIN,
                                Set.of(),
                                Pruning.ON,
                                true)
                        .changes()));
    }

    private static TopicDescription mirror(String name) {
        TopicDescription topic = topic(name, 1, Map.of("retention.ms", "-1", "flush.ms", "5"));
        return new TopicDescription(name, topic.id(), topic.partitions(), topic.configs(), Map.of(), "old");
    }

    @Test
    void pruningSparesAMirrorTopicUnlessItIsNamed() {
        ClusterContents cluster = cluster(mirror("a"), mirror("b"), topic("c", 1, Map.of()));
        Plan plan = Plan.of(file("topics: []"), cluster, ADMIN, Set.of(), new Pruning(true, Set.of("b")), true);
        assertEquals(
                List.of("- topic b: with all its records", "- topic c: with all its records"), lines(plan.changes()));
        assertEquals(
                List.of(
                        "kept the mirror topics, which may be the only copy: a; to delete one, name it with --prune-mirrors"),
                plan.notes());
    }

    @Test
    void whatAMirrorTopicHasFromItsSourceIsNeitherPrunedNorChanged() {
        ClusterContents cluster = cluster(mirror("a"));
        assertEquals(
                List.of("~ topic a: flush.ms 5 -> (default)"),
                lines(Plan.of(file("topics: [{name: a}]"), cluster, ADMIN, Set.of(), Pruning.ON, true)
                        .changes()));
        ClusterFile other = file("topics: [{name: a, partitions: 2, config: {retention.ms: 1d}}]");
        assertEquals(
                List.of(
                        "c.yaml, line 1: topic a has retention.ms -1 from the source of link old; change it there, or correct the file",
                        "c.yaml, line 1: topic a has 1 partitions from the source of link old; change it there, or correct the file"),
                Plan.of(other, cluster, ADMIN, Set.of(), Pruning.OFF, true).problems());
    }

    @Test
    void whatCannotBeAppliedIsRefusedWithItsLine() {
        ClusterContents cluster = new ClusterContents(
                Map.of(),
                topics(topic("a", 4, Map.of())),
                Set.of("admin"),
                Set.of(),
                true,
                Map.of(),
                RegistryContents.EMPTY);
        List<String> problems =
                Plan.of(file("""
                topics: [{name: a, partitions: 2, replicationFactor: 2}]
                users: [{name: bob}]
                acls: [{user: bob, group: billing-*, operations: read}]
                quotas: [{user: '*', fetchRate: 1MiB}]
                """), cluster, ADMIN, Set.of(), Pruning.ON, true).problems();
        assertEquals(
                List.of(
                        "c.yaml, line 3: 'billing-*' would match only names that contain the star",
                        "c.yaml, line 1: topic a has replication factor 3, not 2",
                        "c.yaml, line 1: topic a has 4 partitions, which cannot be reduced to 2",
                        "c.yaml, line 4: '*' is not a wildcard in a quota",
                        "c.yaml, line 2: user bob does not exist and has no password here",
                        "--prune: it would delete user admin, who runs this command"),
                problems.stream()
                        .map(problem -> problem.replaceFirst(";.*", ""))
                        .toList());
    }

    @Test
    void noStepAllowsMoreThanBeforeOrAfterAndTheCallerKeepsItsRightsToTheEnd() {
        Set<Acl> old = file("""
                acls:
                  - {user: ci, cluster: true, operations: alter}
                  - {user: CN=ci, cluster: true, operations: create}
                  - {user: eve, topic: old, operations: read, deny: true}
                  - {user: eve, topic: '*', operations: read}
                """).acls().keySet();
        Plan plan = Plan.of(
                file("""
                topics: [{name: new}]
                acls:
                  - {user: ci, cluster: true, operations: alter}
                  - {user: bob, topic: '*', operations: read}
                  - {user: bob, topic: new, operations: read, deny: true}
                """),
                new ClusterContents(Map.of(), Map.of(), Set.of(), old, true, Map.of(), RegistryContents.EMPTY),
                CI,
                Set.of(),
                Pruning.ON,
                true);
        assertEquals(
                List.of(
                        "+ acl deny User:bob read on topic 'new'",
                        "+ acl allow User:bob read on topic '*'",
                        "- acl allow User:eve read on topic '*'",
                        "+ topic new",
                        "- acl allow User:CN=ci create on the cluster",
                        "- acl deny User:eve read on topic 'old'"),
                lines(plan.changes()));
        assertEquals(List.of(), plan.problems());
    }

    @Test
    void aRestrictedCallerCannotLockItselfOutOrPruneWhatItDoesNotSeeYet() {
        Set<Acl> old = file("acls: [{user: ci, cluster: true, operations: alter}]")
                .acls()
                .keySet();
        Plan plan = Plan.of(
                file(
                        "topics: []\nacls: [{user: ci, topic: '*', operations: all}, {user: 'a, b', group: g, operations: read}]"),
                new ClusterContents(Map.of(), Map.of(), Set.of(), old, true, Map.of(), RegistryContents.EMPTY),
                CI,
                Set.of(),
                Pruning.ON,
                true);
        assertEquals(
                List.of(
                        "acls: User:ci, who runs this command, would lose alter on the cluster",
                        "--prune: the ACLs may show User:ci topics that are hidden now, which a second run would delete",
                        "c.yaml, line 2: 'a, b' would be one name"),
                plan.problems().stream()
                        .map(problem -> problem.replaceFirst(";.*", ""))
                        .toList());
    }
}
