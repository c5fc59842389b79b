package io.lograft.features.registry.calls;

import io.lograft.base.text.Values;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.SchemaConfigs;
import io.lograft.metadata.op.SchemaConfigs.Naming;
import io.lograft.proto.ValidationLevel;
import io.lograft.proto.batch.RecordPart;
import io.lograft.proto.metadata.v1.StoredSchema;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.schema.Frame;
import io.lograft.schema.ParsedSchemas;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordMismatch;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the keys, or the values, of one batch. A null one always passes. Used by one thread at a time. */
final class PartCheck {
    private final SchemaConfigs.Side side;
    private final String topic;
    private final boolean content;
    private final Naming naming;
    private final SchemaImage image;
    private final ParsedSchemas parsed;
    private final RecordPart part;
    private boolean unknownSchema;

    /** The last frame that passed, and its schema if that was needed. Most batches have only one. */
    private @Nullable Frame passed;

    private @Nullable ParsedSchema schema;

    PartCheck(SchemaConfigs.Side side, TopicImage topic, SchemaImage image, ParsedSchemas parsed, int recordBytesMax) {
        this.side = side;
        this.topic = topic.name();
        this.content = side.validation(topic.configs()) == ValidationLevel.CONTENT;
        this.naming = side.naming(topic.configs());
        this.image = image;
        this.parsed = parsed;
        this.part = new RecordPart(
                content ? recordBytesMax : Frame.PREFIX_BYTES_MAX,
                side.equals(SchemaConfigs.KEY) ? Frame.KEY_HEADER : Frame.VALUE_HEADER);
    }

    SchemaConfigs.Side side() {
        return side;
    }

    RecordPart part() {
        return part;
    }

    /** Whether the topic's check of this side is too slow for a data loop. */
    static boolean parses(SchemaConfigs.Side side, TopicImage topic) {
        return side.validation(topic.configs()) == ValidationLevel.CONTENT
                || side.naming(topic.configs()) != Naming.TOPIC;
    }

    boolean hasUnknownSchema() {
        return unknownSchema;
    }

    /** Checks what the scanner has put into the part. Throws {@link RecordMismatch}. */
    void run(Runnable checkpoint) {
        if (part.length() < 0) {
            return;
        }
        Frame frame = Frame.of(part.bytes(), part.header());
        if (passed == null || passed.id() != frame.id() || !Objects.equals(passed.guid(), frame.guid())) {
            passed = null;
            if (naming == Naming.TOPIC) {
                requireRegistered(frame, topic + "-" + side.name());
            }
            schema = content || naming != Naming.TOPIC ? parse(frame) : null;
            passed = frame;
        }
        if (schema != null) {
            check(frame, frame.body(schema), checkpoint);
        }
    }

    private void check(Frame frame, Frame.Body body, Runnable checkpoint) {
        if (naming != Naming.TOPIC) {
            requireRegistered(
                    frame,
                    (naming == Naming.RECORD ? "" : topic + "-") + body.type().name());
        }
        if (content && part.length() > part.bytes().remaining()) {
            throw new RecordMismatch("it has " + part.length() + " bytes, and this node's heap allows checking "
                    + part.bytes().remaining() + "; send smaller records, or raise the heap");
        }
        if (content) {
            body.type().validate(body.payload(), checkpoint);
        }
    }

    private Stream<StoredSchema> candidates(Frame frame) {
        return frame.guid() == null
                ? Stream.ofNullable(image.schemas().get(frame.id()))
                : image.withGuid(frame.guid().toString());
    }

    private ParsedSchema parse(Frame frame) {
        StoredSchema stored = candidates(frame)
                .filter(StoredSchema::hasSchema)
                .findFirst()
                .orElseThrow(() -> unknown(frame.name() + " is not registered"));
        return parsed.byId(stored.getId()).parsed();
    }

    private void requireRegistered(Frame frame, String subject) {
        if (candidates(frame)
                .flatMap(stored -> image.usesOf(stored.getId(), subject))
                .allMatch(StoredVersion::getDeleted)) {
            // A record's name would tell of a schema that the producer may not read.
            throw unknown(frame.name() + " is not registered under the subject "
                    + (naming == Naming.TOPIC ? Values.shown(subject) : "of its record type"));
        }
    }

    private RecordMismatch unknown(String what) {
        unknownSchema = true;
        return new RecordMismatch(
                what
                        + "; register it, also if its version was deleted, or check that the producer uses this cluster's registry");
    }
}
