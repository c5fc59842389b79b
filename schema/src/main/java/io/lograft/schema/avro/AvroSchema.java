package io.lograft.schema.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordText;
import io.lograft.schema.model.RecordType;
import io.lograft.schema.model.Steps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** An Avro schema. */
public final class AvroSchema implements ParsedSchema, RecordType {
    private static final List<String> KEYS = List.of(
            "name", "type", "namespace", "doc", "fields", "symbols", "items", "values", "size", "default", "order");
    private static final Comparator<String> KEY_ORDER = Comparator.<String>comparingInt(
                    key -> KEYS.contains(key) ? KEYS.indexOf(key) : KEYS.size())
            .thenComparing(Comparator.naturalOrder());

    private static final long BYTES_MIN = 4 << 10;
    private static final long BYTES_PER_CHAR = 6;
    private static final long BYTES_PER_VALUE = 200;

    private final String text;
    private final List<String> referenced;
    private final Schema schema;
    private final long heapBytes;
    private volatile @Nullable DataType dataType;

    /** {@code referenced} are the texts of its references, each after those that it uses. */
    public AvroSchema(String text, Collection<String> referenced) {
        JsonNode tree = JsonText.commentedSchema(text);
        this.text = tree.toString();
        this.referenced = List.copyOf(referenced);
        List<JsonNode> trees = Stream.concat(
                        Stream.of(tree), referenced.stream().map(JsonText::commentedSchema))
                .toList();
        long nameChars = trees.stream().mapToLong(each -> nameChars(each, 0)).sum();
        Limits.checkNames(nameChars);
        this.heapBytes = BYTES_MIN
                + nameChars
                + BYTES_PER_VALUE * trees.stream().mapToLong(AvroSchema::values).sum()
                + BYTES_PER_CHAR
                        * (text.length()
                                + referenced.stream().mapToLong(String::length).sum());
        this.schema = parse(false);
    }

    private static long values(JsonNode json) {
        return 1 + json.valueStream().mapToLong(AvroSchema::values).sum();
    }

    /** At least those of all full names: any string may name a type of the enclosing namespace. */
    private static long nameChars(JsonNode json, int namespaceChars) {
        int own = Math.max(
                namespaceChars,
                Math.max(
                        json.path("namespace").asText().length(),
                        json.path("name").asText().length()));
        return json.isTextual()
                ? namespaceChars
                : json.valueStream().mapToLong(child -> nameChars(child, own)).sum();
    }

    private Schema parse(boolean strict) {
        Schema.Parser parser = new Schema.Parser(strict ? NameValidator.UTF_VALIDATOR : NameValidator.NO_VALIDATION);
        try {
            referenced.forEach(parser.setValidateDefaults(false)::parse);
            return parser.setValidateDefaults(strict).parse(text);
        } catch (RuntimeException malformed) {
            // The parser also reports mistakes with the JDK's exceptions.
            throw Limits.invalid("the Avro schema is invalid: " + Limits.detail(malformed.getMessage()));
        }
    }

    public Schema avro() {
        return schema;
    }

    @Override
    public void checkNew() {
        parse(true);
    }

    @Override
    public long heapBytes() {
        return heapBytes;
    }

    @Override
    public SchemaType type() {
        return SchemaType.SCHEMA_TYPE_AVRO;
    }

    @Override
    public String text() {
        return text;
    }

    /** Avro's canonical form would drop defaults and logical types. */
    @Override
    @SuppressWarnings("deprecation") // Avro has no other way to print referenced types by name.
    public String normalized() {
        Schema.Parser parser = new Schema.Parser(NameValidator.NO_VALIDATION).setValidateDefaults(false);
        referenced.forEach(parser::parse);
        return JsonText.sorted(JsonText.schema(schema.toString(parser.getTypes().values(), false)), KEY_ORDER)
                .toString();
    }

    @Override
    public List<Incompatibility> problemsReading(ParsedSchema writer, Steps steps) {
        return AvroResolution.problems(schema, ((AvroSchema) writer).schema, steps);
    }

    @Override
    public RecordType recordType(List<Integer> indexes) {
        return this;
    }

    @Override
    public String name() {
        return schema.getFullName();
    }

    @Override
    public void validate(ByteBuffer payload, Runnable checkpoint) {
        AvroReader.read(schema, payload, null, checkpoint);
    }

    @Override
    public DataType dataType() {
        DataType known = dataType;
        if (known == null) {
            known = AvroTypes.of(schema);
            dataType = known;
        }
        return known;
    }

    @Override
    public String toJson(ByteBuffer payload) {
        return toJson(schema, payload);
    }

    static String toJson(Schema schema, ByteBuffer payload) {
        RecordText line = new RecordText(payload.remaining());
        try (JsonGenerator json = JsonText.MAPPER.createGenerator(line)) {
            AvroReader.read(schema, payload, json, Steps.UNINTERRUPTED);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return line.toString();
    }

    @Override
    public byte[] fromJson(String json) {
        return AvroWriter.write(schema, JsonText.record(json));
    }
}
