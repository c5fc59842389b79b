package io.lograft.proto;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.SourceCodeInfo.Location;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes the reference of .proto files in Markdown, from descriptors that carry the comments. */
final class ProtoReference {
    private static final String HEAD = """
            # The gRPC API

            Package `lograft.v1`, served on the client port of every node. Generated from the comments of the
            [.proto files](../../proto/src/main/protobuf/lograft/v1).
            Start with [MessagingService](#messagingservice): it is sufficient to produce and consume.
            [Other languages](../how-to/other-languages.md) has examples; [errors](errors.md) lists the error codes.
            """;

    private final List<FileDescriptorProto> files;
    private final StringBuilder page = new StringBuilder(HEAD);
    /** Comments of the file at hand, by the path of what they stand before. */
    private final Map<List<Integer>, String> comments = new HashMap<>();

    ProtoReference(List<FileDescriptorProto> files) {
        this.files = files;
    }

    String page() {
        page.append("\n| service | |\n|---|---|\n");
        files.forEach(this::index);
        for (FileDescriptorProto file : files) {
            comments.clear();
            for (Location location : file.getSourceCodeInfo().getLocationList()) {
                comments.put(location.getPathList(), location.getLeadingComments());
            }
            for (int i = 0; i < file.getServiceCount(); i++) {
                service(file.getService(i), List.of(FileDescriptorProto.SERVICE_FIELD_NUMBER, i));
            }
            for (int i = 0; i < file.getMessageTypeCount(); i++) {
                message(file.getMessageType(i), List.of(FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER, i));
            }
            for (int i = 0; i < file.getEnumTypeCount(); i++) {
                enumeration(file.getEnumType(i), List.of(FileDescriptorProto.ENUM_TYPE_FIELD_NUMBER, i));
            }
        }
        return page.toString();
    }

    private void index(FileDescriptorProto file) {
        for (ServiceDescriptorProto service : file.getServiceList()) {
            List<String> methods = new ArrayList<>();
            service.getMethodList().forEach(method -> methods.add("`" + method.getName() + "`"));
            page.append("| %s | %s |\n".formatted(link(service.getName()), String.join(", ", methods)));
        }
    }

    private void service(ServiceDescriptorProto service, List<Integer> path) {
        heading(service.getName());
        page.append("```text\n").append(comment(path)).append("\n```\n\n");
        page.append("| call | takes | gives | |\n|---|---|---|---|\n");
        for (int i = 0; i < service.getMethodCount(); i++) {
            MethodDescriptorProto method = service.getMethod(i);
            page.append("| `%s` | %s%s | %s%s | %s |\n"
                    .formatted(
                            method.getName(),
                            method.getClientStreaming() ? "stream of " : "",
                            link(simple(method.getInputType())),
                            method.getServerStreaming() ? "stream of " : "",
                            link(simple(method.getOutputType())),
                            cell(comment(below(path, ServiceDescriptorProto.METHOD_FIELD_NUMBER, i)))));
        }
    }

    private void message(DescriptorProto message, List<Integer> path) {
        heading(message.getName());
        page.append(cell(comment(path))).append('\n');
        if (message.getFieldCount() > 0) {
            page.append("\n| field | number | type | |\n|---|---|---|---|\n");
        }
        for (int i = 0; i < message.getFieldCount(); i++) {
            FieldDescriptorProto field = message.getField(i);
            boolean oneof = field.hasOneofIndex() && !field.getProto3Optional();
            String group = oneof ? message.getOneofDecl(field.getOneofIndex()).getName() : "";
            page.append("| `%s` | %d | %s | %s%s |\n"
                    .formatted(
                            field.getName(),
                            field.getNumber(),
                            type(field, message),
                            oneof ? "(one of `" + group + "`) " : "",
                            cell(comment(below(path, DescriptorProto.FIELD_FIELD_NUMBER, i)))));
        }
    }

    private void enumeration(EnumDescriptorProto type, List<Integer> path) {
        heading(type.getName());
        page.append(cell(comment(path))).append("\n\n| value | number | |\n|---|---|---|\n");
        for (int i = 0; i < type.getValueCount(); i++) {
            EnumValueDescriptorProto value = type.getValue(i);
            page.append("| `%s` | %d | %s |\n"
                    .formatted(
                            value.getName(),
                            value.getNumber(),
                            cell(comment(below(path, EnumDescriptorProto.VALUE_FIELD_NUMBER, i)))));
        }
    }

    private static String type(FieldDescriptorProto field, DescriptorProto message) {
        for (DescriptorProto nested : message.getNestedTypeList()) {
            if (nested.getOptions().getMapEntry() && nested.getName().equals(simple(field.getTypeName()))) {
                return "map from " + type(nested.getField(0), nested) + " to " + type(nested.getField(1), nested);
            }
        }
        String name = field.hasTypeName()
                ? link(simple(field.getTypeName()))
                : field.getType().name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
        boolean repeated = field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED;
        return (repeated ? "repeated " : field.getProto3Optional() ? "optional " : "") + name;
    }

    private void heading(String name) {
        page.append("\n## ").append(name).append("\n\n");
    }

    private static String link(String name) {
        return "[" + name + "](#" + name.toLowerCase(Locale.ROOT) + ")";
    }

    private static String simple(String fullName) {
        return fullName.substring(fullName.lastIndexOf('.') + 1);
    }

    private static List<Integer> below(List<Integer> path, int field, int index) {
        List<Integer> longer = new ArrayList<>(path);
        longer.add(field);
        longer.add(index);
        return longer;
    }

    /** Without the blank that follows each slash-slash, and the empty line that ends some. */
    private String comment(List<Integer> path) {
        return comments.getOrDefault(path, "")
                .lines()
                .map(line -> line.startsWith(" ") ? line.substring(1) : line)
                .reduce((a, b) -> a + "\n" + b)
                .orElse("")
                .stripTrailing();
    }

    private static String cell(String text) {
        return text.replace('\n', ' ').replace("|", "\\|").replace("<", "&lt;").replace("*", "\\*");
    }
}
