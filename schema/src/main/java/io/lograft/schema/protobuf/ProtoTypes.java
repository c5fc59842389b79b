package io.lograft.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Field;
import io.lograft.schema.model.DataType.Form;
import io.lograft.schema.model.DataType.Kind;
import io.lograft.schema.model.DataType.Notes;
import io.lograft.schema.model.Steps;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The {@link DataType} of a message, with the annotations of Confluent's converter. */
final class ProtoTypes {
    private static final int FIELD_META = 1088;
    private static final int META_PARAMETERS = 2;
    private static final int UINT64_DIGITS = 20;

    private final Set<Descriptor> enclosing = new HashSet<>();
    private final DataType.Budget budget = new DataType.Budget();

    private ProtoTypes() {}

    static DataType of(Descriptor message) {
        return new ProtoTypes().message(message, Map.of(), 0);
    }

    private DataType message(Descriptor message, Map<String, String> parameters, int depth) {
        return switch (message.getFullName()) {
            case "google.protobuf.Timestamp" -> DataType.of(Kind.TIMESTAMP);
            case "google.protobuf.Duration", "google.protobuf.FieldMask" -> DataType.of(Kind.STRING);
            case "google.protobuf.Any",
                    "google.protobuf.Struct",
                    "google.protobuf.Value",
                    "google.protobuf.ListValue" -> DataType.of(Kind.ANY);
            case "google.type.Date" -> DataType.of(Kind.DATE).in(Form.MESSAGE);
            case "google.type.TimeOfDay" -> DataType.of(Kind.TIME).in(Form.MESSAGE);
            case "confluent.type.Decimal" ->
                DataType.decimal(
                                parameters.containsKey("scale") ? number(parameters.get("precision"), 64) : 0,
                                number(parameters.get("scale"), 0))
                        .in(Form.MESSAGE);
            default ->
                message.getFullName().matches("google\\.protobuf\\.(U?Int(32|64)|Float|Double|Bool|String|Bytes)Value")
                                && message.getFields().size() == 1
                        ? single(message.getFields().get(0), parameters, depth)
                        : struct(message, depth);
        };
    }

    private static int number(@Nullable String text, int absent) {
        return text != null && text.matches("-?[0-9]{1,4}") ? Integer.parseInt(text) : absent;
    }

    private DataType struct(Descriptor message, int depth) {
        if (!enclosing.add(message)) {
            return DataType.of(Kind.ANY);
        }
        List<Field> fields = message.getFields().stream()
                .map(field -> new Field(field.getName(), field(field, depth).orNull(!field.isRequired()), true))
                .toList();
        enclosing.remove(message);
        return DataType.struct(fields).with(Notes.NONE.withName(message.getFullName()));
    }

    private DataType field(FieldDescriptor field, int depth) {
        Map<String, String> parameters = parameters(field);
        if (field.isMapField()) {
            return DataType.of(
                    Kind.MAP, single(field.getMessageType().getFields().get(1), parameters, depth));
        }
        DataType single = single(field, parameters, depth);
        boolean entries = "map".equals(parameters.get("connect.type"))
                && single.field("key").isPresent()
                && single.field("value").isPresent();
        return field.isRepeated() ? DataType.of(Kind.ARRAY, single).in(entries ? Form.ENTRIES : Form.PLAIN) : single;
    }

    private DataType single(FieldDescriptor field, Map<String, String> parameters, int depth) {
        budget.take();
        DataType type = switch (field.getType()) {
            case BOOL -> DataType.of(Kind.BOOLEAN);
            case INT32, SINT32, SFIXED32 -> DataType.of(DataType.narrowed(Kind.INT32, parameters.get("connect.type")));
            case UINT32, FIXED32 -> DataType.of(Kind.INT64);
            case INT64, SINT64, SFIXED64 -> DataType.of(Kind.INT64).in(Form.QUOTED);
            case UINT64, FIXED64 -> DataType.decimal(UINT64_DIGITS, 0).in(Form.QUOTED);
            case FLOAT -> DataType.of(Kind.FLOAT32);
            case DOUBLE -> DataType.of(Kind.FLOAT64);
            case STRING, ENUM -> DataType.of(Kind.STRING);
            case BYTES -> DataType.of(Kind.BYTES);
            case MESSAGE, GROUP -> message(field.getMessageType(), parameters, Steps.deeper(depth));
        };
        return parameters.containsKey("connect.name")
                ? type.with(type.notes().withName(parameters.get("connect.name")))
                : type;
    }

    /** Those of the option {@code confluent.field_meta}. */
    private static Map<String, String> parameters(FieldDescriptor field) {
        Map<String, String> parameters = new HashMap<>();
        try {
            for (ByteString meta : part(field.getOptions().toByteString(), FIELD_META)) {
                for (ByteString entry : part(meta, META_PARAMETERS)) {
                    parameters.put(
                            ByteString.copyFrom(part(entry, 1)).toStringUtf8(),
                            ByteString.copyFrom(part(entry, 2)).toStringUtf8());
                }
            }
        } catch (InvalidProtocolBufferException anotherOption) {
            return Map.of();
        }
        return parameters;
    }

    private static List<ByteString> part(ByteString message, int number) throws InvalidProtocolBufferException {
        return UnknownFieldSet.parseFrom(message).getField(number).getLengthDelimitedList();
    }
}
