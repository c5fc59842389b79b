package io.lograft.schema.json;

import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.RecordType;
import io.lograft.schema.model.Source;
import io.lograft.schema.model.Steps;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A JSON Schema. Formats are annotations, and are not checked. */
public final class JsonSchema implements ParsedSchema, RecordType {
    private static final long BYTES_MIN = 8 << 10;

    private final String text;
    private final Bundle bundle;
    private volatile @Nullable Validation validation;
    private volatile @Nullable DataType dataType;

    public JsonSchema(Source source) {
        this.text = JsonText.schema(source.text()).toString();
        this.bundle = new Bundle(source);
    }

    /** Whether release 0.2.0 finds the same target for each {@code $ref}, and applies the same drafts. */
    public static boolean resolvesAsBefore(Source source, Map<String, Source> referenced) {
        return Bundle.resolvesAsBefore(source, referenced);
    }

    @Override
    public void checkNew() {
        try {
            Validation.ofMetaSchema(bundle.root().draft())
                    .check(bundle.root().json(), Steps.forRecord(text.length(), Steps.UNINTERRUPTED));
        } catch (RecordMismatch mismatch) {
            throw Limits.invalid("the JSON Schema is invalid: " + mismatch.getMessage());
        }
        Enforceable.checkDraft(bundle.root().json());
        checkEnforceable();
    }

    @Override
    public void checkEnforceable() {
        Enforceable.check(bundle);
    }

    @Override
    public long heapBytes() {
        return BYTES_MIN + 2L * text.length() + bundle.heapBytes();
    }

    @Override
    public SchemaType type() {
        return SchemaType.SCHEMA_TYPE_JSON;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String normalized() {
        return JsonText.sorted(JsonText.schema(text), Comparator.naturalOrder()).toString();
    }

    @Override
    public List<Incompatibility> problemsReading(ParsedSchema writer, Steps steps) {
        return Inclusion.problems(bundle, ((JsonSchema) writer).bundle, steps);
    }

    @Override
    public RecordType recordType(List<Integer> indexes) {
        return this;
    }

    @Override
    public String name() {
        return bundle.root().json().path("title").asText();
    }

    @Override
    public void validate(ByteBuffer payload, Runnable checkpoint) {
        Validation known = validation;
        if (known == null) {
            known = Validation.of(bundle);
            validation = known;
        }
        known.check(
                JsonText.inexact(text(payload), problem -> new RecordMismatch("it is " + problem)),
                Steps.forRecord(payload.remaining(), checkpoint));
    }

    private static String text(ByteBuffer payload) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(payload.duplicate())
                    .toString();
        } catch (CharacterCodingException malformed) {
            throw new RecordMismatch("it is not valid UTF-8");
        }
    }

    @Override
    public String toJson(ByteBuffer payload) {
        return JsonText.record(text(payload)).toString();
    }

    @Override
    public byte[] fromJson(String json) {
        byte[] bytes = JsonText.record(json).toString().getBytes(StandardCharsets.UTF_8);
        validate(ByteBuffer.wrap(bytes));
        return bytes;
    }

    @Override
    public DataType dataType() {
        DataType known = dataType;
        if (known == null) {
            known = JsonTypes.of(bundle);
            dataType = known;
        }
        return known;
    }
}
