package io.lograft.metadata.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.LevelRecords;
import io.lograft.metadata.image.SnapshotReader;
import io.lograft.metadata.image.SnapshotWriter;
import io.lograft.metadata.op.LinkChanges;
import io.lograft.proto.internal.v1.LinkChange;
import io.lograft.proto.internal.v1.SchemaRegistration;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.ClusterLink;
import io.lograft.proto.v1.CreateLinkRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaMode;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class SchemaOperationsTest {
    private ClusterImage image = ClusterImage.EMPTY.apply(
            List.of(MetadataRecord.newBuilder()
                    .setFeatureLevel(LevelRecords.record(FeatureLevel.NEWEST))
                    .build()),
            1,
            1);

    private <R> R commit(Decision<MetadataRecord, R> decision) {
        decision.records().forEach(record -> assertFalse(new FeatureLevel(FeatureLevel.JOURNAL, "").allows(record)));
        image = image.apply(decision.records(), image.version() + 1, 1);
        return decision.reply();
    }

    private static RegisterSchemaRequest.Builder schema(String subject, String text) {
        return RegisterSchemaRequest.newBuilder()
                .setSubject(subject)
                .setSchema(Schema.newBuilder().setText(text));
    }

    private static RegisterSchemaRequest.Builder referencing(String subject, String text, String referenced) {
        RegisterSchemaRequest.Builder request = schema(subject, text);
        request.getSchemaBuilder()
                .addReferencesBuilder()
                .setName("n")
                .setSubject(referenced)
                .setVersion(1);
        return request;
    }

    /** As a broker prepares it. */
    private SchemaRegistration checked(RegisterSchemaRequest.Builder request) {
        SchemaRegistration.Builder registration =
                SchemaRegistration.newBuilder().setRequest(request);
        request.getSchema()
                .getReferencesList()
                .forEach(reference ->
                        registration.addReferencedIds(Subjects.version(image.schemas(), reference.getSubject(), 1, true)
                                .getId()));
        String meaning = request.getSchema().getText() + registration.getReferencedIdsList();
        registration.setFingerprint(ByteString.copyFromUtf8(
                UUID.nameUUIDFromBytes(meaning.getBytes(StandardCharsets.UTF_8)).toString()));
        return RegisterSchema.withBasis(image.schemas(), registration.build());
    }

    /** Returns VERSION:ID. */
    private String register(RegisterSchemaRequest.Builder request) {
        SchemaVersion version = commit(RegisterSchema.decide(image, checked(request)))
                .orElseThrow()
                .getVersion();
        return version.getVersion() + ":" + version.getRegistered().getId();
    }

    private List<Integer> delete(String subject, int version, boolean permanent) {
        return commit(DeleteSchemaVersions.decide(
                        image,
                        DeleteSchemaVersionsRequest.newBuilder()
                                .setSubject(subject)
                                .setVersion(version)
                                .setPermanent(permanent)
                                .build()))
                .getVersionsList();
    }

    private void setMode(String subject, SchemaMode mode) {
        commit(AlterSchemaSettings.decide(
                image,
                AlterSchemaSettingsRequest.newBuilder()
                        .setSubject(subject)
                        .setSet(SchemaSettings.newBuilder().setMode(mode))
                        .build()));
    }

    private static void assertRefused(ErrorCode code, Executable action) {
        assertEquals(code, assertThrows(LograftException.class, action).code());
    }

    @Test
    void aSchemaHasOneIdInAllSubjectsAndKeepsItThroughDeletions() {
        assertEquals("1:1", register(schema("a", "x")));
        assertEquals("2:2", register(schema("a", "y")));
        assertEquals("1:1", register(schema("a", "x")));
        assertEquals("1:2", register(schema("b", "y")));
        assertRefused(ErrorCode.SCHEMA_DELETION_ORDER, () -> delete("a", 0, true));
        assertEquals(List.of(1, 2), delete("a", 0, false));
        assertRefused(ErrorCode.SCHEMA_DELETION_ORDER, () -> delete("a", 0, false));
        assertTrue(image.schemas().schemas().get(1).hasSchema());
        assertEquals(List.of(1, 2), delete("a", 0, true));
        assertEquals(
                List.of(false, true),
                image.schemas().schemas().values().stream()
                        .map(StoredSchema::hasSchema)
                        .toList());
        assertRefused(
                ErrorCode.SCHEMA_CHANGE_REFUSED,
                () -> register(schema("c", "z").setImported(true).setId(1)));
        assertEquals("1:3", register(schema("a", "z")));
        assertEquals("2:1", register(schema("a", "x")));
    }

    @Test
    void aVerdictThatIsOutOfDateIsNotCommitted() {
        register(schema("a", "x"));
        register(schema("base", "b"));
        SchemaRegistration second = checked(schema("a", "y"));
        SchemaRegistration elsewhere = checked(schema("b", "y"));
        SchemaRegistration referring = checked(referencing("c", "r", "base"));
        register(schema("a", "z"));
        delete("base", 0, false);
        delete("base", 0, true);
        register(schema("base", "another"));
        assertEquals(Optional.empty(), commit(RegisterSchema.decide(image, second)));
        assertEquals(Optional.empty(), commit(RegisterSchema.decide(image, referring)));
        assertTrue(commit(RegisterSchema.decide(image, elsewhere)).orElseThrow().getCreated());
    }

    @Test
    void aReferencedVersionOutlivesWhatReferencesIt() {
        register(schema("base", "b"));
        register(referencing("a", "x", "base"));
        assertRefused(ErrorCode.SCHEMA_REFERENCED, () -> delete("base", 1, false));
        delete("a", 0, false);
        delete("base", 1, false);
        assertRefused(ErrorCode.INVALID_SCHEMA, () -> register(referencing("b", "y", "base")));
        assertRefused(ErrorCode.SCHEMA_REFERENCED, () -> delete("base", 1, true));
        delete("a", 0, true);
        assertEquals(List.of(1), delete("base", 1, true));
    }

    @Test
    void modesLimitChanges() {
        assertRefused(
                ErrorCode.SCHEMA_CHANGE_REFUSED, () -> register(schema("a", "x").setId(5)));
        setMode("a", SchemaMode.SCHEMA_MODE_IMPORT);
        assertRefused(ErrorCode.SCHEMA_CHANGE_REFUSED, () -> register(schema("a", "x")));
        assertEquals("3:50", register(schema("a", "x").setId(50).setVersion(3)));
        assertRefused(
                ErrorCode.SCHEMA_CHANGE_REFUSED,
                () -> register(schema("a", "y").setId(51).setVersion(3)));
        assertRefused(ErrorCode.SCHEMA_CHANGE_REFUSED, () -> setMode("", SchemaMode.SCHEMA_MODE_IMPORT));
        setMode("a", SchemaMode.SCHEMA_MODE_READWRITE);
        setMode("", SchemaMode.SCHEMA_MODE_READONLY);
        assertEquals("4:51", register(schema("a", "y")));
        assertRefused(ErrorCode.SCHEMA_CHANGE_REFUSED, () -> register(schema("b", "y")));
        setMode("", SchemaMode.SCHEMA_MODE_READONLY_OVERRIDE);
        assertRefused(ErrorCode.SCHEMA_CHANGE_REFUSED, () -> delete("a", 0, false));
        assertEquals("4:51", register(schema("a", "y")));
    }

    @Test
    void aFullRegistrySurvivesASnapshotAndAcceptsDeletions() throws IOException {
        String large = "x".repeat(1_000_000);
        IntStream.range(0, 33).forEach(i -> register(schema("s" + i, large + i)));
        assertRefused(ErrorCode.SCHEMA_CHANGE_REFUSED, () -> register(schema("a", large)));
        assertSnapshotKeepsTheRegistry();
        delete("s0", 0, false);
        delete("s0", 0, true);
        assertEquals("1:34", register(schema("a", large)));
    }

    private void assertSnapshotKeepsTheRegistry() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        SnapshotWriter.write(image, bytes);
        assertEquals(
                image.schemas(),
                SnapshotReader.read(new ByteArrayInputStream(bytes.toByteArray()))
                        .schemas());
    }

    @Test
    void underALinkNewIdsStayFarAboveTheImportedOnes() {
        LinkChange link = LinkChange.newBuilder()
                .setCreate(CreateLinkRequest.newBuilder()
                        .setLink(ClusterLink.newBuilder().setName("old").setSchemas(true)))
                .build();
        commit(LinkChanges.decide(image, new LinkChanges.Request(link, new TopicId(1, 1), Set.of(), 1)));
        register(schema("early", "a"));
        register(schema("copied", "b").setImported(true).setId(1_000_000));
        register(schema("late", "c"));

        assertTrue(image.schemas().versions("early").get(1).getId() > 50_000);
        assertTrue(image.schemas().versions("late").get(1).getId() > 1_050_000);
    }

    @Test
    void noSequenceOfChangesGivesAnIdASecondMeaning() throws IOException {
        Random random = new Random(1);
        Map<Integer, String> meanings = new HashMap<>();
        int refused = 0;
        for (int step = 0; step < 3_000; step++) {
            String subject = "s" + random.nextInt(4);
            RegisterSchemaRequest.Builder request = random.nextInt(3) == 0
                    ? referencing(subject, "t" + random.nextInt(20), "s" + random.nextInt(4))
                    : schema(subject, "t" + random.nextInt(20));
            try {
                switch (random.nextInt(6)) {
                    case 0 -> register(request);
                    case 1 ->
                        register(request.setImported(true)
                                .setId(1 + random.nextInt(200))
                                .setVersion(random.nextInt(4)));
                    default -> delete(subject, random.nextInt(4) - 1, random.nextBoolean());
                }
            } catch (LograftException expected) {
                refused++;
            }
            image.schemas().schemas().forEach((id, stored) -> {
                assertEquals(
                        stored.hasSchema(), image.schemas().usesOf(id).findAny().isPresent());
                if (stored.hasSchema()) {
                    assertEquals(meanings.computeIfAbsent(id, this::meaning), meaning(id));
                }
            });
        }
        assertTrue(meanings.size() > 50 && refused > 100, meanings.size() + " IDs, " + refused + " refusals");
        assertSnapshotKeepsTheRegistry();
    }

    private String meaning(int id) {
        Schema schema = image.schemas().schemas().get(id).getSchema();
        return schema.getText()
                + schema.getReferencesList().stream()
                        .map(reference -> meaning(image.schemas()
                                .versions(reference.getSubject())
                                .get(reference.getVersion())
                                .getId()))
                        .toList();
    }
}
