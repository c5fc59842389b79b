package io.lograft.features.registry.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.proto.metadata.v1.SchemaRecord;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.Resolved;
import io.lograft.schema.VersionSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class IdentityTest {
    private static final Schema ESCAPED = proto("optional string unit = 1 [default = \"\\342\\202\\254\"];");

    /** What release 0.2.0 computed for that text. */
    private static final ByteString RELEASED =
            ByteString.fromHex("b78ec958e5306b67bcc8c9deb546185ec0a6bd381208917e761797eeb11de82d");

    private SchemaImage image = SchemaImage.EMPTY;
    private final Map<String, SchemaVersion> subjects = new HashMap<>();
    private final VersionSource source = (subject, version) -> Objects.requireNonNull(subjects.get(subject));

    private static Schema proto(String fields) {
        return Schema.newBuilder()
                .setType(SchemaType.SCHEMA_TYPE_PROTOBUF)
                .setText("message M { " + fields + " }")
                .build();
    }

    private void store(Schema schema, ByteString fingerprint) {
        image = image.apply(SchemaRecord.newBuilder()
                .addSchemas(StoredSchema.newBuilder()
                        .setId(1)
                        .setGuid(new UUID(0, 1).toString())
                        .setFingerprint(fingerprint)
                        .setSchema(schema))
                .build());
    }

    private ByteString fingerprint(Schema schema) {
        return new Identity(image, source).fingerprint(schema, Resolved.of(schema, source));
    }

    @Test
    void aTextThatTheLastReleaseMisreadKeepsItsFingerprint() {
        assertEquals(fingerprint(proto("optional string unit = 1 [default = \"€\"];")), fingerprint(ESCAPED));
        store(ESCAPED, RELEASED);
        assertEquals(RELEASED, fingerprint(ESCAPED));
    }

    @Test
    void aTextDoesNotGetTheIdOfWhatItWasMistakenFor() {
        Schema ten = proto("optional int32 n = 10;");
        store(ten, fingerprint(ten));
        assertNotEquals(fingerprint(ten), fingerprint(proto("optional int32 n = 010;")));
    }

    @Test
    void whatTheLastReleaseCannotParseNeedsTheNextLevel() {
        Identity identity = new Identity(image, source);
        FeatureLevel released = new FeatureLevel(FeatureLevel.SCHEMAS, "0.2.0");
        Schema group = proto("optional group G = 1 {}");

        identity.requireReadable(group, Resolved.of(group, source), FeatureLevel.NEWEST);
        assertEquals(
                ErrorCode.UNSUPPORTED_VERSION,
                assertThrows(
                                LograftException.class,
                                () -> identity.requireReadable(group, Resolved.of(group, source), released))
                        .code());
    }

    @Test
    void anOctalNumberDoesNotGetTheIdOfANormalizedDecimalOne() {
        Schema ten = Resolved.of(proto("optional int32 n = 10;"), source).toStore(true);
        store(ten, fingerprint(ten));
        assertNotEquals(fingerprint(ten), fingerprint(proto("optional int32 n = 010;")));
    }

    @Test
    void whatTheLastReleaseReadsDifferentlyNeedsTheNextLevelUnlessItIsStored() {
        assertFalse(needsNextLevel(proto("optional string unit = 1 [default = \"€\"];")));
        assertTrue(needsNextLevel(proto("optional int32 n = 010;")));
        assertTrue(needsNextLevel(ESCAPED));
        store(ESCAPED, RELEASED);
        assertFalse(needsNextLevel(ESCAPED));
    }

    @Test
    void oneNameForTwoSubjectsNeedsTheNextLevel() {
        add("numbers", json("{'type':'integer'}"));
        add("texts", json("{'type':'string'}"));
        add("part", json("{'$ref':'types.json'}", "types.json=numbers"));
        assertFalse(needsNextLevel(json("{'$ref':'p'}", "p=part", "types.json=numbers")));
        assertTrue(needsNextLevel(json("{'$ref':'p'}", "p=part", "types.json=texts")));
    }

    @Test
    void whatOnlyThisReleaseResolvesNeedsTheNextLevel() {
        String newest =
                "{'$schema':'https://json-schema.org/draft/2020-12/schema','$ref':'#x','$defs':{'a':{'%s':'x'}}}";
        assertFalse(needsNextLevel(json(newest.formatted("$anchor"))));
        assertTrue(needsNextLevel(json(newest.formatted("$dynamicAnchor"))));
        assertTrue(needsNextLevel(json("{'$ref':'u#frag','definitions':{'a':{'$id':'u#frag'}}}")));
        add("old", json("{'$schema':'http://json-schema.org/draft-04/schema#','definitions':{'a':{'id':'#foo'}}}"));
        assertTrue(needsNextLevel(json("{'$ref':'old#foo'}", "old=old")));
    }

    /** Each reference is NAME=SUBJECT. */
    private static Schema json(String text, String... references) {
        Schema.Builder schema =
                Schema.newBuilder().setType(SchemaType.SCHEMA_TYPE_JSON).setText(text.replace('\'', '"'));
        for (String reference : references) {
            String[] parts = reference.split("=", -1);
            schema.addReferencesBuilder().setName(parts[0]).setSubject(parts[1]).setVersion(1);
        }
        return schema.build();
    }

    private void add(String subject, Schema schema) {
        subjects.put(
                subject,
                SchemaVersion.newBuilder()
                        .setVersion(1)
                        .setRegistered(RegisteredSchema.newBuilder().setSchema(schema))
                        .build());
    }

    private boolean needsNextLevel(Schema schema) {
        Resolved resolved = Resolved.of(schema, source);
        try {
            new Identity(image, source)
                    .requireReadable(schema, resolved, new FeatureLevel(FeatureLevel.SCHEMAS, "0.2.0"));
            return false;
        } catch (LograftException refused) {
            assertEquals(ErrorCode.UNSUPPORTED_VERSION, refused.code());
            return true;
        }
    }
}
