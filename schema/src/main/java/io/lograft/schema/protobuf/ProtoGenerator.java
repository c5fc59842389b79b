package io.lograft.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.lograft.base.text.Values;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.DataType.Field;
import io.lograft.schema.model.DataType.Form;
import io.lograft.schema.model.DataType.Kind;
import io.lograft.schema.model.Limits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the {@code .proto} file of a {@link DataType}. Without earlier versions, fields are numbered by their position. */
public final class ProtoGenerator {
    private static final String NAME = "[A-Za-z_][A-Za-z0-9_]*";

    private final Set<String> imports = new TreeSet<>();

    private ProtoGenerator() {}

    /** {@code earlier} are the versions of the message, the newest first, whose numbers and nested messages stay. */
    public static String text(DataType type, List<Descriptor> earlier) {
        if (type.kind() != Kind.STRUCT) {
            throw Limits.invalid("Protobuf writes only structs, but this is of the type " + type.kind()
                    + "; use another format for it");
        }
        ProtoGenerator file = new ProtoGenerator();
        String message = "message " + simpleName(type, "ConnectDefault1") + " " + file.body(type, earlier);
        String namespace = Objects.requireNonNullElse(type.notes().name(), "").replaceFirst("\\.?[^.]*$", "");
        return "syntax = \"proto3\";\n"
                + (namespace.isEmpty()
                        ? ""
                        : Stream.of(namespace.split("\\.", -1))
                                .map(ProtoGenerator::identifier)
                                .collect(Collectors.joining(".", "package ", ";\n")))
                + file.imports.stream()
                        .map(name -> "import \"" + name + "\";\n")
                        .collect(Collectors.joining())
                + "\n" + message;
    }

    private static String simpleName(DataType struct, String absent) {
        return identifier(
                Objects.requireNonNullElse(struct.notes().name(), absent).replaceFirst(".*\\.", ""));
    }

    private static String identifier(String name) {
        return name.replaceAll("[^A-Za-z0-9_]", "_").replaceFirst("^(?=[0-9]|$)", "_");
    }

    private String body(DataType struct, List<Descriptor> earlier) {
        Map<String, String> nested = new LinkedHashMap<>();
        StringBuilder body = new StringBuilder();
        FieldNumbers numbers = new FieldNumbers(earlier);
        for (Field field : struct.fields()) {
            if (!field.name().matches(NAME)) {
                throw Limits.invalid("Protobuf cannot name a field " + Values.shown(field.name())
                        + "; rename it to letters, digits and underscores");
            }
            DataType type = field.type();
            DataType single = type.kind() == Kind.ARRAY || type.kind() == Kind.MAP ? type.element() : type;
            String name = single.kind() == Kind.STRUCT
                    ? nest(struct, field.name(), single, nested, earlier)
                    : scalar(field.name(), single);
            String declared = switch (type.kind()) {
                case ARRAY -> "repeated " + name;
                case MAP -> "map<string, " + name + ">";
                case STRUCT, DECIMAL, DATE, TIME, TIMESTAMP -> name;
                // Without presence, null would be read as zero.
                default -> type.optional() ? "optional " + name : name;
            };
            int number = numbers.assign(field.name(), declared.replaceFirst("^optional ", ""));
            body.append(declared + " " + field.name() + " = " + number + options(type, single) + ";\n");
        }
        body.append(numbers.reserved());
        // Records can name any message of a file, so a compatible version has them all.
        earlier.stream()
                .flatMap(version -> version.getNestedTypes().stream())
                .filter(dropped -> !dropped.getOptions().getMapEntry())
                .map(Descriptor::getName)
                .forEach(name -> nested.computeIfAbsent(
                        name, dropped -> body(DataType.struct(List.of()), nestedVersions(earlier, name))));
        nested.forEach((name, text) -> body.append("message " + name + " " + text));
        return "{\n" + body.toString().indent(2) + "}\n";
    }

    private String nest(
            DataType outer, String field, DataType struct, Map<String, String> nested, List<Descriptor> earlier) {
        String base =
                simpleName(struct, field.substring(0, 1).toUpperCase(Locale.ROOT) + field.substring(1) + "Struct");
        String known = messageOf(field, earlier)
                .filter(name -> name.matches(base + "[0-9]*"))
                .orElse(base);
        for (int number = 0; ; number++) {
            String name = number == 0 ? known : base + (number == 1 ? "" : number);
            if (outer.fields().stream().map(Field::name).noneMatch(name::equals)) {
                String body = body(struct, nestedVersions(earlier, name));
                if (nested.computeIfAbsent(name, free -> body).equals(body)) {
                    return name;
                }
            }
        }
    }

    /** The name of the message that the field last had. */
    private static Optional<String> messageOf(String field, List<Descriptor> earlier) {
        return earlier.stream()
                .flatMap(version -> Stream.ofNullable(version.findFieldByName(field)))
                .findFirst()
                .map(known ->
                        known.isMapField() ? known.getMessageType().getFields().get(1) : known)
                .filter(known -> known.getJavaType() == FieldDescriptor.JavaType.MESSAGE)
                .map(known -> known.getMessageType().getName());
    }

    private static List<Descriptor> nestedVersions(List<Descriptor> earlier, String name) {
        return earlier.stream()
                .flatMap(version -> Stream.ofNullable(version.findNestedTypeByName(name)))
                .toList();
    }

    private String scalar(String field, DataType type) {
        return switch (type.kind()) {
            case BOOLEAN -> "bool";
            case INT8, INT16, INT32 -> "int32";
            case INT64 -> "int64";
            case FLOAT32 -> "float";
            case FLOAT64 -> "double";
            case STRING, ANY -> "string";
            case BYTES -> "bytes";
            case DECIMAL -> imported("confluent/type/decimal.proto", ".confluent.type.Decimal");
            case DATE -> imported("google/type/date.proto", ".google.type.Date");
            case TIME -> imported("google/type/timeofday.proto", ".google.type.TimeOfDay");
            case TIMESTAMP -> imported("google/protobuf/timestamp.proto", ".google.protobuf.Timestamp");
            case ARRAY, MAP, STRUCT ->
                throw Limits.invalid("Protobuf cannot nest arrays and maps directly, as the field "
                        + Values.shown(field) + " does; put a struct between them, or use Avro");
        };
    }

    private String imported(String file, String type) {
        imports.add(file);
        return type;
    }

    private String options(DataType type, DataType single) {
        Map<String, String> parameters = new TreeMap<>();
        switch (single.kind()) {
            case DECIMAL ->
                parameters.putAll(Map.of("precision", "" + single.precision(), "scale", "" + single.scale()));
            case INT8, INT16 ->
                parameters.put("connect.type", single.kind().name().toLowerCase(Locale.ROOT));
            default -> {}
        }
        String name = single.notes().name();
        if (name != null
                && name.matches("[\\w.$-]+")
                && !name.startsWith("org.apache.kafka.connect.data.")
                && single.kind() != Kind.STRUCT) {
            parameters.put("connect.name", name);
        }
        if (type.form() == Form.ENTRIES) {
            parameters.put("connect.type", "map");
        }
        return parameters.isEmpty()
                ? ""
                : parameters.entrySet().stream()
                        .map(entry -> "{key: \"" + entry.getKey() + "\", value: \"" + entry.getValue() + "\"}")
                        .collect(Collectors.joining(
                                ", ",
                                " [(" + imported("confluent/meta.proto", ".confluent.field_meta") + ") = {params: [",
                                "]}]"));
    }
}
