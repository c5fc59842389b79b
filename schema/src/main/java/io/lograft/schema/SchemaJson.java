package io.lograft.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaMode;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Limits;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Schemas as Confluent's REST API spells them. */
public final class SchemaJson {
    public static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

    private static final String TYPE_PREFIX = "SCHEMA_TYPE_";
    private static final String MODE_PREFIX = "SCHEMA_MODE_";

    private SchemaJson() {}

    /** AVRO, PROTOBUF or JSON. */
    public static String name(SchemaType type) {
        return type == SchemaType.SCHEMA_TYPE_UNSPECIFIED ? "AVRO" : type.name().substring(TYPE_PREFIX.length());
    }

    /** Such as READWRITE. */
    public static String name(SchemaMode mode) {
        return mode.name().replace(MODE_PREFIX, "");
    }

    /** Accepts any case, and hyphens. Throws {@code IllegalArgumentException}. */
    public static SchemaMode mode(String name) {
        return constant(SchemaMode.values(), MODE_PREFIX, name);
    }

    static <E extends Enum<E>> E constant(E[] values, String prefix, String name) {
        List<E> named = Stream.of(values)
                .filter(value ->
                        value.name().startsWith(prefix) && !value.name().endsWith("_UNSPECIFIED"))
                .toList();
        return named.stream()
                .filter(value -> value.name()
                        .equalsIgnoreCase(prefix + Values.strip(name).replace('-', '_')))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(Values.shown(name) + " is not one of "
                        + named.stream()
                                .map(value -> value.name().replace(prefix, ""))
                                .collect(Collectors.joining(", "))));
    }

    /** Accepts any case; the empty name is Avro. */
    public static SchemaType type(String name) {
        return switch (Values.keyword(name)) {
            case "", "avro" -> SchemaType.SCHEMA_TYPE_AVRO;
            case "protobuf" -> SchemaType.SCHEMA_TYPE_PROTOBUF;
            case "json" -> SchemaType.SCHEMA_TYPE_JSON;
            default ->
                throw Limits.invalid("the schema type is " + Values.shown(name) + "; use AVRO, PROTOBUF or JSON");
        };
    }

    /** Omits the type of an Avro schema, because old clients refuse it. */
    public static ObjectNode write(Schema schema, ObjectNode into) {
        if (Resolved.typeOf(schema) != SchemaType.SCHEMA_TYPE_AVRO) {
            into.put("schemaType", name(schema.getType()));
        }
        schema.getReferencesList()
                .forEach(reference -> into.withArrayProperty("references")
                        .addObject()
                        .put("name", reference.getName())
                        .put("subject", reference.getSubject())
                        .put("version", reference.getVersion()));
        return into.put("schema", schema.getText());
    }

    public static Schema read(JsonNode json) {
        if (!json.path("schema").isTextual()) {
            throw Limits.invalid("the field schema is missing or not a string; give the schema as a JSON string");
        }
        Schema.Builder schema = Schema.newBuilder()
                .setType(type(json.path("schemaType").asText("")))
                .setText(json.get("schema").asText());
        json.path("references")
                .forEach(reference -> schema.addReferencesBuilder()
                        .setName(reference.path("name").asText())
                        .setSubject(reference.path("subject").asText())
                        .setVersion(number(reference, "version")));
        return schema.build();
    }

    /** Refuses metadata, rules and tags, which would be lost. Clients send empty ones. */
    public static void refuseDataContract(JsonNode given) {
        JsonNode json = given.deepCopy();
        // Confluent's registry adds it when a registration names its version. It only repeats that number.
        if (json.at("/metadata/properties") instanceof ObjectNode properties) {
            properties.remove("confluent:version");
        }
        for (String field : List.of("metadata", "ruleSet", "schemaTagsToAdd", "schemaTagsToRemove")) {
            if (!isBlank(json.path(field))) {
                throw Limits.invalid(
                        "the schema has " + field + ", which this registry neither stores nor enforces; remove it");
            }
        }
    }

    /** 0 if the field is absent. */
    public static int number(JsonNode json, String field) {
        JsonNode value = json.path(field);
        if (value.asDouble() != value.asInt()) {
            throw Limits.invalid("the " + field + " is " + JsonText.shown(value) + "; give a whole number of at most "
                    + Integer.MAX_VALUE);
        }
        return value.asInt();
    }

    /** Whether it is absent, null, false, or holds only such values. */
    public static boolean isBlank(JsonNode value) {
        return value.isContainerNode()
                ? value.valueStream().allMatch(SchemaJson::isBlank)
                : value.asText("").isEmpty() || value.equals(BooleanNode.FALSE);
    }
}
