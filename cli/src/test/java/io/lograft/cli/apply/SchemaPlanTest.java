package io.lograft.cli.apply;

import static io.lograft.cli.apply.PlanTest.lines;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.proto.v1.SchemaMode;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaType;
import io.lograft.proto.v1.SchemaVersion;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class SchemaPlanTest {
    private final List<SchemaVersion> versions = new ArrayList<>();
    private final Map<String, SchemaSettings> settings = new TreeMap<>();
    private final Set<String> mirrored = new HashSet<>();

    private static String text(String doc) {
        return "{\"type\":\"record\",\"name\":\"R\",\"doc\":\"" + doc + "\",\"fields\":[]}";
    }

    private void add(String subject, String text, SchemaReference... references) {
        long before = versions.stream()
                .filter(version -> version.getSubject().equals(subject))
                .count();
        versions.add(SchemaVersion.newBuilder()
                .setSubject(subject)
                .setVersion((int) before + 1)
                .setRegistered(RegisteredSchema.newBuilder()
                        .setId(versions.size() + 1)
                        .setGuid(new UUID(0, versions.size()).toString())
                        .setSchema(Schema.newBuilder()
                                .setType(SchemaType.SCHEMA_TYPE_AVRO)
                                .setText(text)
                                .addAllReferences(List.of(references))))
                .build());
    }

    private static SchemaReference to(String subject, int version) {
        return SchemaReference.newBuilder()
                .setName("R")
                .setSubject(subject)
                .setVersion(version)
                .build();
    }

    private static String listing(String... docs) {
        return Stream.of(docs)
                .map(doc -> "- {subject: s, schema: '" + text(doc) + "'}\n")
                .collect(Collectors.joining("", "schemas:\n", ""));
    }

    private ClusterContents cluster() {
        return new ClusterContents(
                Map.of(),
                Map.of(),
                Set.of(),
                Set.of(),
                true,
                Map.of(),
                new RegistryContents(List.copyOf(versions), settings, mirrored, Set.of("validated-value")));
    }

    private Plan plan(String file, Pruning pruning) {
        return Plan.of(PlanTest.file(file), cluster(), PlanTest.ADMIN, Set.of(), pruning, true);
    }

    private List<String> pruned(String file) {
        Plan plan = plan(file, Pruning.ON);
        assertEquals(List.of(), plan.problems());
        return lines(plan.changes());
    }

    private String export() {
        return ClusterFileWriter.text(cluster(), EnumSet.of(Section.registry, Section.schemas));
    }

    @Test
    void pruningSaysWhichTopicWillRefuseRecords() {
        add("validated-value", text("a"));
        assertEquals(
                List.of(
                        "the topic of 'validated-value' validates records, and will refuse those with any of its schemas"),
                List.copyOf(plan("schemas: []", Pruning.ON).notes()));
    }

    @Test
    void aRevertDeletesTheLaterVersionsAndKeepsTheEarlierOnes() {
        List.of("a", "b", "c", "d").forEach(doc -> add("s", text(doc)));
        assertEquals(List.of("- schema s: version 4", "- schema s: version 3"), pruned(listing("b")));

        Plan careful = plan(listing("b"), Pruning.OFF);
        assertEquals(List.of(), careful.changes());
        assertEquals(
                List.of(
                        "the latest version of 's' stays 4, although its last entry is version 2; --prune changes that"),
                careful.notes());
    }

    @Test
    void theLastEntryBecomesTheLatestVersionAlsoIfItIsOlderThanAnotherEntry() {
        List.of("a", "b").forEach(doc -> add("s", text(doc)));
        assertEquals(
                List.of("- schema s: version 1, to register it again as the latest", "+ schema s: version 3"),
                pruned(listing("a", "b", "a")));
        assertTrue(plan(listing("new", "b"), Pruning.OFF).problems().get(0).contains("would become the latest"));
    }

    @Test
    void aRevertIsRefusedWhileTheLaterVersionIsNeeded() {
        List.of("a", "b").forEach(doc -> add("s", text(doc)));
        add("user", "[\"R\"]", to("s", 2));
        assertEquals(List.of("- schema user", "- schema s: version 2"), pruned(listing("a")));
        List<String> problems =
                plan(listing("a") + "keepTopics: [user]", Pruning.ON).problems();
        assertTrue(problems.get(0).contains("version 1 of 'user' references it"), problems::toString);
    }

    @Test
    void subjectsThatReferenceEachOtherArePruned() {
        add("a", text("a"));
        add("b", text("b"));
        add("a", "[\"R\"]", to("b", 1));
        add("b", "[\"R\"]", to("a", 1));
        assertEquals(
                List.of("- schema b: version 2", "- schema a: version 2", "- schema b", "- schema a"),
                pruned("schemas: []"));
    }

    @Test
    void theSubjectsOfMirrorTopicsAreNotPruned() {
        add("t-value", text("a"));
        mirrored.add("t-value");
        assertEquals(List.of(), pruned("schemas: []"));
        mirrored.add("s");
        List.of("a", "b").forEach(doc -> add("s", text(doc)));
        assertEquals(List.of(), pruned(listing("b", "a")));
    }

    @Test
    void keepTopicsSparesTheLaterVersionsOfAListedSubject() {
        List.of("a", "b").forEach(doc -> add("s", text(doc)));
        assertEquals(List.of(), pruned(listing("a") + "keepTopics: ['*']"));
    }

    @Test
    void theLastOfTwoEntriesWithOneReferencedAsCounts() {
        List.of("a", "b").forEach(doc -> add("s", text(doc)));
        add("user", "[\"R\"]", to("s", 2));
        String user = "- {subject: user, schema: '[\"R\"]', references: [{name: R, subject: s, version: 7}]}";
        assertEquals(
                List.of(), pruned(listing("a", "b").replace("{subject: s,", "{subject: s, referencedAs: 7,") + user));
    }

    @Test
    void aModeThatRefusesChangesEndsFirstAndBeginsLast() {
        settings.put(
                "s",
                SchemaSettings.newBuilder()
                        .setMode(SchemaMode.SCHEMA_MODE_READONLY)
                        .setCompatibility(SchemaCompatibility.SCHEMA_COMPATIBILITY_NONE)
                        .build());
        assertEquals(
                List.of(
                        "~ schema s: mode READONLY -> (default)",
                        "~ schema s: compatibility NONE -> (default)",
                        "+ schema s: version 1",
                        "~ schema t: mode (default) -> READONLY"),
                pruned(listing("a") + "- {subject: t, mode: readonly}\nregistry: {}"));
        assertEquals(List.of("+ schema s: version 1"), pruned(listing("a")), "without the section registry");
    }

    @Test
    void onlyAnUneditedExportIsSparedTheCompatibilityCheck() {
        add("s", "\"int\"");
        add("s", "\"string\"");
        String export = export();
        versions.clear();
        assertEquals(List.of("+ schema s: version 1 with ID 1", "+ schema s: version 2 with ID 2"), pruned(export));
        assertBreaks(export.replace("string", "boolean"));
        add("own", "\"long\"");
        assertBreaks(export);
    }

    private void assertBreaks(String file) {
        List<String> problems = plan(file, Pruning.OFF).problems();
        assertTrue(problems.toString().contains("breaks the level BACKWARD"), problems::toString);
    }

    @Test
    void theWorkGrowsLinearlyWithTheVersions() {
        allocatedFor(10);
        long few = allocatedFor(100);
        long many = allocatedFor(400);
        assertTrue(many < 6 * few, few + " bytes for 100 versions, and " + many + " for 400");
    }

    /** Half of them exist. */
    private long allocatedFor(int count) {
        String[] docs = IntStream.range(0, count).mapToObj(Integer::toString).toArray(String[]::new);
        versions.clear();
        Stream.of(docs).limit(count / 2).forEach(doc -> add("s", text(doc)));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        assertEquals(count / 2, pruned(listing(docs)).size());
        assertEquals(List.of(), pruned(export()));
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
