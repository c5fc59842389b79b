package io.lograft.schema;

import static io.lograft.proto.v1.SchemaType.SCHEMA_TYPE_PROTOBUF;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.proto.v1.Schema;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Field;
import io.lograft.schema.model.DataType.Kind;
import io.lograft.schema.protobuf.ProtobufSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SubjectSchemasTest {
    private final TestRegistry registry = new TestRegistry();
    private final List<Resolved> versions = new ArrayList<>();

    /** A column is a number, or with a dot a struct that has the columns after it. */
    private static DataType table(String... columns) {
        return DataType.struct(Stream.of(columns)
                .map(column -> column.split("\\.", -1))
                .map(parts -> new Field(
                        parts[0], parts.length == 1 ? DataType.of(Kind.INT32) : table(parts[1].split(",", -1)), false))
                .toList());
    }

    private Schema next(DataType type) {
        return SubjectSchemas.next(SCHEMA_TYPE_PROTOBUF, type, "t", registry);
    }

    /** Registers the next version, which must read all earlier ones, and returns its numbers. */
    private String evolve(String... columns) {
        return add(next(table(columns)));
    }

    private String add(Schema next) {
        Resolved schema = registry.add("t", next);
        versions.forEach(old -> assertEquals(List.of(), schema.problemsReading(old)));
        versions.add(schema);
        return numbers(((ProtobufSchema) schema.parsed())
                .descriptor()
                .getMessageTypes()
                .get(0));
    }

    private static String numbers(Descriptor message) {
        return message.getFields().stream()
                .map(field -> field.getName()
                        + field.getNumber()
                        + (field.getType() == FieldDescriptor.Type.MESSAGE
                                ? "(" + numbers(field.getMessageType()) + ")"
                                : ""))
                .collect(Collectors.joining(" "));
    }

    @Test
    void aNumberNeverGetsASecondMeaning() {
        assertEquals("id1 price2 discount3", evolve("id", "price", "discount"));
        assertEquals("id1 price2 tax4", evolve("id", "price", "tax"));
        assertEquals("id1 tax4", evolve("id", "tax"));
        assertEquals("first5 id1 discount3 tax4", evolve("first", "id", "discount", "tax"));
    }

    @Test
    void nestedMessagesKeepTheirNumbersAndOutliveTheirFields() {
        assertEquals("id1 at2(x1 y2)", evolve("id", "at.x,y"));
        assertEquals("id1 at2(y2 z3)", evolve("id", "at.y,z"));
        assertEquals("id1", evolve("id"));
        assertEquals("at2(w4) id1", evolve("at.w", "id"));
    }

    @Test
    void anEarlierShapeKeepsItsSchema() {
        Schema byPosition = PlainJson.schema(SCHEMA_TYPE_PROTOBUF, table("id", "price"));
        assertEquals(byPosition, next(table("id", "price")));
        evolve("id", "price");
        Schema second = next(table("id", "tax"));
        evolve("id", "tax");
        evolve("id", "tax", "note");
        assertEquals(List.of(byPosition, second), List.of(next(table("id", "price")), next(table("id", "tax"))));
    }

    @Test
    void numbersThatAnEarlierReleaseDroppedWithoutReservingAreNotReused() {
        registry.add("t", PlainJson.schema(SCHEMA_TYPE_PROTOBUF, table("id", "discount")));
        registry.add("t", PlainJson.schema(SCHEMA_TYPE_PROTOBUF, table("id")));
        assertEquals("id1 tax3", evolve("id", "tax"));
    }

    @Test
    void theNumbersOfSoftDeletedVersionsAreNotReused() {
        evolve("id");
        evolve("id", "discount");
        registry.softDelete(2);
        assertEquals("id1 tax3", evolve("id", "tax"));
    }

    @Test
    void ofTwoWritersThatTakeOneNumberAtOnceTheLaterTakesAnother() {
        evolve("id");
        List<String> attempts = new ArrayList<>();
        SubjectSchemas.register(SCHEMA_TYPE_PROTOBUF, table("id", "b"), "t", registry, (schema, version) -> {
            if (attempts.isEmpty()) {
                attempts.add(evolve("id", "a"));
            }
            if (version != 0 && version != versions.size() + 1) {
                throw new LograftException(ErrorCode.INVALID_REQUEST, "not the next version");
            }
            attempts.add(add(schema));
            return versions.size();
        });
        assertEquals(List.of("id1 a2", "id1 b3"), attempts);
    }

    @Test
    void aKnownShapeAsksForNoVersionAndARefusalIsNotRepeated() {
        evolve("id");
        TestSchemas.assertFails(
                "refused as 0",
                () -> SubjectSchemas.register(SCHEMA_TYPE_PROTOBUF, table("id"), "t", registry, (schema, version) -> {
                    throw new LograftException(ErrorCode.INVALID_REQUEST, "refused as " + version);
                }));
    }
}
