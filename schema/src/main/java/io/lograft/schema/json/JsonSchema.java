package io.lograft.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.FailFastAssertionException;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.regex.RegularExpression;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.RecordType;
import io.lograft.schema.model.Steps;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A JSON Schema. Formats are annotations, and are not checked. */
public final class JsonSchema implements ParsedSchema, RecordType {
    private static final SchemaRegistryConfig CONFIG = SchemaRegistryConfig.builder()
            .formatAssertionsEnabled(false)
            .preloadSchema(false)
            .locale(Locale.ROOT)
            .regularExpressionFactory(JsonSchema::pattern)
            .build();

    /** These come from the validator's own jar. */
    private static final Map<SpecificationVersion, Schema> META_SCHEMAS = new ConcurrentHashMap<>();

    private final JsonNode tree;
    private final Bundle bundle;
    private final Schema validator;
    private volatile @Nullable DataType dataType;

    /** {@code referenced} maps the documents of references to their texts. */
    public JsonSchema(String text, Map<String, String> referenced) {
        this.tree = JsonText.schema(text);
        this.bundle = new Bundle(text, referenced);
        try {
            this.validator = SchemaRegistry.withDefaultDialect(
                            bundle.draft(),
                            registry -> registry.schemaRegistryConfig(CONFIG)
                                    .schemaLoader(loader -> loader.allow(iri -> false)))
                    .getSchema(bundle.document());
        } catch (RuntimeException malformed) {
            throw Limits.invalid("the JSON Schema is invalid: " + Limits.detail(malformed.getMessage()));
        }
    }

    /** The validator logs exceptions other than its own. */
    private static RegularExpression pattern(String regex) {
        SafePattern pattern = new SafePattern(regex);
        return value -> {
            try {
                return pattern.find(value);
            } catch (RecordMismatch unchecked) {
                throw new SchemaException(unchecked);
            }
        };
    }

    /** The root of the schema, in which {@link #target} resolves every reference. */
    public JsonNode root() {
        return bundle.root();
    }

    /** What a node's {@code $ref} points to. */
    public JsonNode target(JsonNode node) {
        return bundle.target(node);
    }

    @Override
    public void checkNew() {
        Schema meta = META_SCHEMAS.computeIfAbsent(
                bundle.draft(),
                draft -> SchemaRegistry.withDefaultDialect(draft, registry -> registry.schemaRegistryConfig(CONFIG))
                        .getSchema(SchemaLocation.of(draft.getDialectId())));
        try {
            String text = text();
            validate(meta, Bundle.read(text), text.length());
        } catch (RecordMismatch mismatch) {
            throw Limits.invalid("the JSON Schema is invalid: " + mismatch.getMessage());
        }
    }

    @Override
    public SchemaType type() {
        return SchemaType.SCHEMA_TYPE_JSON;
    }

    @Override
    public String text() {
        return tree.toString();
    }

    @Override
    public String normalized() {
        return JsonText.sorted(tree, Comparator.naturalOrder()).toString();
    }

    @Override
    public List<Incompatibility> problemsReading(ParsedSchema writer) {
        return Inclusion.problems(bundle, ((JsonSchema) writer).bundle);
    }

    @Override
    public RecordType recordType(List<Integer> indexes) {
        return this;
    }

    @Override
    public String name() {
        return tree.path("title").asText();
    }

    @Override
    public void validate(ByteBuffer payload) {
        validate(validator, Bundle.readRecord(text(payload)), payload.remaining());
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

    private static void validate(Schema schema, JsonNode value, int bytes) {
        Steps steps = new Steps(bytes);
        ExecutionContext context =
                new ExecutionContext(schema.createExecutionContext().getExecutionConfig()) {
                    @Override
                    public void evaluationPathAddLast(String keyword) {
                        steps.take();
                        super.evaluationPathAddLast(keyword);
                    }
                };
        // Otherwise each element of a large array would add an error.
        context.setFailFast(true);
        try {
            schema.validate(context, value);
        } catch (FailFastAssertionException failed) {
            throw mismatch(failed.getError());
        } catch (RecordMismatch exhausted) {
            throw exhausted;
        } catch (RuntimeException | StackOverflowError unusable) {
            throw unusable.getCause() instanceof RecordMismatch mismatch
                    ? mismatch
                    : new RecordMismatch("the schema cannot be applied to it: " + Limits.detail(unusable.toString()));
        }
        if (!context.getErrors().isEmpty()) {
            throw mismatch(context.getErrors().get(0));
        }
    }

    private static RecordMismatch mismatch(Error error) {
        RecordMismatch mismatch = new RecordMismatch(Limits.detail(error.getMessage()));
        if (error.getProperty() != null) {
            mismatch.in(error.getProperty());
        }
        for (int i = error.getInstanceLocation().getNameCount() - 1; i >= 0; i--) {
            Object step = error.getInstanceLocation().getElement(i);
            mismatch = step instanceof Number index ? mismatch.in(index.longValue()) : mismatch.in(step.toString());
        }
        return mismatch;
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
