package io.lograft.broker.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.proto.metadata.v1.SchemaRecord;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.Resolved;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class IdentityTest {
    private static final Schema ESCAPED = proto("optional string unit = 1 [default = \"\\342\\202\\254\"];");

    /** What release 0.2.0 computed for that text. */
    private static final ByteString RELEASED =
            ByteString.fromHex("b78ec958e5306b67bcc8c9deb546185ec0a6bd381208917e761797eeb11de82d");

    private SchemaImage image = SchemaImage.EMPTY;
    private final ImageSource source = new ImageSource(() -> image, subject -> {});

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
        identity.requireReadable(ESCAPED, Resolved.of(ESCAPED, source), released);
        identity.requireReadable(group, Resolved.of(group, source), FeatureLevel.NEWEST);
        assertEquals(
                ErrorCode.UNSUPPORTED_VERSION,
                assertThrows(
                                LograftException.class,
                                () -> identity.requireReadable(group, Resolved.of(group, source), released))
                        .code());
    }
}
