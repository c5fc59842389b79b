package io.lograft.cli.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.lograft.base.text.TextFile;
import io.lograft.proto.v1.QuotaEntity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClusterFileTest {
    @TempDir
    private Path directory;

    private ClusterFileReader read(String text) {
        ClusterFileReader reader = new ClusterFileReader(Map.of("SECRET", "from the environment\n"));
        reader.read(new TextFile("c.yaml", text), directory);
        return reader;
    }

    private ClusterFile valid(String text) {
        ClusterFileReader reader = read(text);
        assertEquals(List.of(), reader.problems());
        return reader.wanted();
    }

    private void assertRefused(String text, String start) {
        List<String> problems = read(text).problems();
        assertTrue(problems.size() == 1 && problems.get(0).startsWith("c.yaml" + start), problems.toString());
    }

    @Test
    void namesThatLookLikeOtherTypesStayText() {
        assertEquals(
                List.of("no", "010", "1.10", "2024-01-01"),
                List.copyOf(valid("topics: [{name: no}, {name: 010}, {name: 1.10}, {name: 2024-01-01}]")
                        .topics()
                        .keySet()));
    }

    @Test
    void documentsAnchorsAndListValuesAreUnderstood() {
        ClusterFile file = valid("""
                x-defaults: &base {name: a, partitions: 3, config: {cleanup.policy: [compact, delete]}}
                topics:
                  - <<: *base
                    name: b
                ---
                ---
                acls: []
                """);
        assertEquals(3, file.topics().get("b").partitions());
        assertEquals(
                "compact,delete",
                file.topics().get("b").config().get("cleanup.policy").value());
        assertEquals(Set.of(Section.topics, Section.acls), file.sections());
    }

    @Test
    void passwordsComeFromFilesAndTheEnvironment() throws IOException {
        Files.writeString(directory.resolve("alice.txt"), "\uFEFF a secret \r\n");
        ClusterFile file =
                valid("users: [{name: 'User:alice', passwordFile: alice.txt}, {name: bob, passwordEnv: SECRET}]");
        assertEquals(" a secret ", file.users().get("alice").password());
        assertEquals("from the environment", file.users().get("bob").password());
        assertFalse(file.toString().contains("secret"));
    }

    @Test
    void mistakesNameTheirLine() {
        assertRefused("# nothing", ": the file is empty");
        assertRefused("topics:\n", ", line 1: topics is not a list");
        assertRefused("topic: []", ", line 1: unknown key 'topic'; did you mean 'topics'?");
        assertRefused("topics:\n- name: a\n  name: b", ", line 3: the key 'name' is repeated");
        assertRefused("topics:\n- name: a\n- name: a", ", line 3: topic 'a' is already listed in c.yaml, line 2");
        assertRefused("topics:\n- name: a\n  partitions: 0", ", line 3: partitions '0' is not a whole number");
        assertRefused("topics:\n- name: a\n  config:\n    retention.ms:", ", line 4: retention.ms has no value");
        assertRefused("topics:\n- name: a\n\tpartitions: 1", ", line 3: this is not valid YAML");
        assertRefused("topics:\n- name: !Ref a", ", line 2: the tag '!Ref' is not supported");
        assertRefused("topics:\n- &a {<<: *a}", ", line 2: the alias names a value that contains it");
        assertRefused("topics:\n- name: a\u0007", ", line 2: YAML does not allow the character U+0007");
        assertRefused("keepTopics: ['.*-changelog']", ", line 1: keepTopics '.*-changelog' is not a topic name");
        assertRefused("keepTopics: [*-changelog]", ", line 1: a value that begins with * needs quotes");
        assertRefused("users:\n- {name: a, password: hunter2}", ", line 2: a password does not belong");
        assertRefused("users:\n- {name: 'a:b'}", ", line 2: 'a:b' is not a user name");
        assertRefused("users:\n- {name: a, passwordEnv: UNSET}", ", line 2: the environment variable");
        assertRefused("users:\n- {name: a, passwordFile: absent}", ", line 2: the password file");
        assertRefused("acls:\n- user: *\n  topic: a", ", line 2: a value that begins with * needs quotes");
        assertRefused(
                "acls:\n- {user: a, topic: t, group: g, operations: read}", ", line 2: the ACL has user, topic, group");
        assertRefused("acls:\n- {user: a, topic: t, operations: [reed]}", ", line 2: 'reed' is not an operation");
        assertRefused(
                "acls:\n- {user: a, cluster: false, operations: all}", ", line 2: cluster 'false' names no resource");
        assertRefused("quotas:\n- {user: a}", ", line 2: the quota has user;");
        assertRefused(
                "quotas:\n- {user: a, requestRate: 1.500}", ", line 2: requestRate '1.500' is not a positive rate");
    }

    @Test
    void aliasesCannotMultiplyAFileWithoutBound() {
        StringBuilder merges = new StringBuilder("x-0: &a0 {retention.ms: 7d}\n");
        for (int level = 1; level <= 8; level++) {
            merges.append("x-%d: &a%d {<<: [%s]}\n".formatted(level, level, ("*a" + (level - 1) + ",").repeat(16)));
        }
        assertRefused(
                merges + "topics: [{name: t, config: *a8}]",
                ", line 6: with its aliases written out, the file has more than 2000000 values");
        assertRefused(
                "x-text: &t " + "a ".repeat(100_000) + "\nkeepTopics: [" + "*t,".repeat(1_000) + "]",
                ", line 2: with its aliases written out, the file has more than 134217728 characters");
    }

    @Test
    void aTagWithAnEscapedSpaceIsRefused() {
        assertRefused("!a%20", ": this is not valid YAML");
    }

    @Test
    void anEscapeBeyondUnicodeIsRefusedWithItsLine() {
        assertRefused("topics:\n- name: \"\\U8001F600\"", ", line 2: an escape is not a Unicode character");
    }

    @Test
    void oneValueOrCommentIsNoLongerThanASchema() {
        assertRefused("topics: []\n#" + "a".repeat(2 << 20), ", line 2: a value or comment has more than");
    }

    @Test
    void aSurrogatePairMaySpanTheParsersBuffer() {
        for (int length = 1_010; length < 1_030; length++) {
            valid("#" + "a".repeat(length) + "\ud83d\ude00\ntopics: []");
        }
    }

    @Test
    void repeatedAclsCountTowardsTheirLimit() {
        String names = IntStream.range(0, 100).mapToObj(i -> "n" + i).collect(Collectors.joining(",", "[", "]"));
        assertRefused(
                "x-a: &a {user: %s, topic: %s, operations: read}\nacls: [%s]"
                        .formatted(names, names, "*a,".repeat(5_000)),
                ", line 1: the files have more than 100000 ACLs");
    }

    @Test
    void everyInvalidEntryIsReported() {
        assertEquals(
                3,
                read("topics: [{}, {name: a}, {name: b, partitions: x}]\nusers: [{}]")
                        .problems()
                        .size());
    }

    @Test
    void anExportReadsBackAsTheSameCluster() {
        ClusterFile first = valid("""
                acls:
                  - {user: ['*', 'User:user:x', 'CN=a, O=é', 'null'], topic: [no, '*'], operations: 'Read, DescribeConfigs'}
                  - {user: a, group: "#g: \\U0001F600", prefix: true, deny: true, host: '::1', operations: all}
                  - {user: a, cluster: true, operations: alter}
                quotas:
                  - {defaultUser: true, clientId: '010', produceRate: 10MiB/s, requestPercentage: 12.5%}
                  - {user: a, defaultClientId: true, controllerMutationRate: 1.125, requestRate: 0.00000001}
                """);
        Map<QuotaEntity, Map<String, Double>> quotas = new HashMap<>();
        first.quotas().forEach((entity, entry) -> quotas.put(entity, entry.limits()));
        ClusterContents cluster = new ClusterContents(
                Map.of(),
                PlanTest.topics(
                        PlanTest.topic("null", 2, Map.of("retention.ms", "-1", "min.cleanable.dirty.ratio", "0.50"))),
                Set.of("yes"),
                first.acls().keySet(),
                true,
                quotas,
                RegistryContents.EMPTY);
        ClusterFile second = valid(ClusterFileWriter.text(cluster, EnumSet.allOf(Section.class)));
        Plan plan = Plan.of(second, cluster, PlanTest.ADMIN, Set.of(), Pruning.ON, true);
        assertEquals(18, second.acls().size());
        assertEquals(List.of(), plan.problems());
        assertEquals(List.of(), plan.changes());
    }
}
