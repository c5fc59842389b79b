package io.lograft.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.SymbolVisibility;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a file in its normalized form. Messages keep their order, because records name them by index. */
final class ProtoPrinter {
    private static final int NUMBER_MAX = (1 << 29) - 1;

    private final StringBuilder out = new StringBuilder();
    private final boolean proto3;
    private final boolean editions;
    private final Set<Object> printed = new HashSet<>();
    private final ProtoOptions options;
    private String indent = "";

    private ProtoPrinter(FileDescriptor file) {
        this.proto3 = file.toProto().getSyntax().equals("proto3");
        this.editions = file.toProto().hasEdition();
        this.options = ProtoOptions.of(file);
    }

    static String print(FileDescriptor file) {
        ProtoPrinter printer = new ProtoPrinter(file);
        printer.file(file);
        return printer.out.toString();
    }

    private void file(FileDescriptor file) {
        line(
                editions
                        ? "edition = "
                                + quoted(file.toProto().getEdition().name().replace("EDITION_", "")) + ";"
                        : "syntax = \"" + (proto3 ? "proto3" : "proto2") + "\";");
        if (!file.getPackage().isEmpty()) {
            line("package " + file.getPackage() + ";");
        }
        file.getDependencies().stream()
                .map(each -> "import " + (file.getPublicDependencies().contains(each) ? "public " : "")
                        + quoted(each.getName()) + ";")
                .sorted()
                .forEach(this::line);
        optionLines(file.toProto().getOptions());
        types(file.getMessageTypes(), file.getExtensions());
        enums(file.getEnumTypes());
        extensions(file.getExtensions());
        file.getServices()
                .forEach(service -> block(
                        "service " + service.getName(),
                        service.toProto().getOptions(),
                        () -> service.getMethods()
                                .forEach(method -> block(
                                        "rpc " + method.getName() + "("
                                                + (method.isClientStreaming() ? "stream ." : ".")
                                                + method.getInputType().getFullName() + ") returns ("
                                                + (method.isServerStreaming() ? "stream ." : ".")
                                                + method.getOutputType().getFullName() + ")",
                                        method.toProto().getOptions(),
                                        () -> {}))));
    }

    /** A group's field declares its type, so it stands in that type's place. */
    private void types(List<Descriptor> types, List<FieldDescriptor> fields) {
        Map<Descriptor, FieldDescriptor> groups = new HashMap<>();
        fields.stream().filter(ProtoPrinter::isGroup).forEach(field -> groups.put(field.getMessageType(), field));
        for (Descriptor type : types) {
            FieldDescriptor group = groups.get(type);
            if (group == null) {
                message(visibility(type.toProto().getVisibility()) + "message " + type.getName(), type);
            } else {
                member(group, false);
            }
        }
    }

    private static boolean isGroup(FieldDescriptor field) {
        return field.toProto().getType() == FieldDescriptorProto.Type.TYPE_GROUP;
    }

    private static String visibility(SymbolVisibility visibility) {
        return switch (visibility) {
            case VISIBILITY_EXPORT -> "export ";
            case VISIBILITY_LOCAL -> "local ";
            case VISIBILITY_UNSET -> "";
        };
    }

    private void message(String head, Descriptor message) {
        ProtoFiles.checkDepth(indent.length() / 4);
        DescriptorProto proto = message.toProto();
        List<Descriptor> nested = message.getNestedTypes();
        List<Descriptor> declared =
                nested.stream().filter(type -> !type.getOptions().getMapEntry()).toList();
        // An entry that precedes a declared message counts for that one's index, so it is spelled out in its place.
        int spelledOut =
                declared.isEmpty() ? 0 : declared.get(declared.size() - 1).getIndex() + 1;
        block(head, proto.getOptions(), () -> {
            types(
                    nested.subList(0, spelledOut),
                    Stream.concat(message.getFields().stream(), message.getExtensions().stream())
                            .toList());
            enums(message.getEnumTypes());
            proto.getReservedRangeList().stream()
                    .sorted(Comparator.comparingInt(DescriptorProto.ReservedRange::getStart))
                    .forEach(range -> line("reserved " + range(range.getStart(), range.getEnd() - 1) + ";"));
            proto.getReservedNameList().stream()
                    .sorted()
                    .forEach(name -> line("reserved " + (editions ? name : quoted(name)) + ";"));
            proto.getExtensionRangeList()
                    .forEach(range -> line("extensions " + range(range.getStart(), range.getEnd() - 1) + ";"));
            byNumber(message.getFields())
                    .forEach(field -> member(
                            field, field.isMapField() && field.getMessageType().getIndex() >= spelledOut));
            extensions(message.getExtensions());
        });
    }

    private static Stream<FieldDescriptor> byNumber(List<FieldDescriptor> fields) {
        return fields.stream().sorted(Comparator.comparingInt(FieldDescriptor::getNumber));
    }

    private void extensions(List<FieldDescriptor> extensions) {
        byNumber(extensions).forEach(field -> member(field, false));
    }

    /** Prints a field once, with the block that encloses it. */
    private void member(FieldDescriptor field, boolean asMap) {
        OneofDescriptor oneof = field.getRealContainingOneof();
        if (!printed.add(oneof == null ? field : oneof)) {
            return;
        }
        if (oneof != null) {
            List<FieldDescriptor> members = oneof.getFields();
            block(
                    "oneof " + oneof.getName(),
                    oneof.toProto().getOptions(),
                    () -> (members.stream().anyMatch(ProtoPrinter::isGroup) ? members.stream() : byNumber(members))
                            .forEach(member -> field(member, false)));
        } else if (field.isExtension()) {
            block(
                    "extend ." + field.getContainingType().getFullName(),
                    Empty.getDefaultInstance(),
                    () -> field(field, false));
        } else {
            field(field, asMap);
        }
    }

    private void field(FieldDescriptor field, boolean asMap) {
        List<String> settings = new ArrayList<>();
        if (field.hasDefaultValue()) {
            settings.add("default = "
                    + ProtoOptions.print(field, field.getDefaultValue())
                            .replace("Infinity", "inf")
                            .replace("NaN", "nan"));
        }
        if (!field.getJsonName().equals(ProtoFiles.camelCase(field.getName()))) {
            settings.add("json_name = " + quoted(field.getJsonName()));
        }
        settings.addAll(options.print(field.toProto().getOptions()));
        if (isGroup(field)) {
            Descriptor group = field.getMessageType();
            message(label(field) + "group " + group.getName() + " = " + field.getNumber() + bracketed(settings), group);
            return;
        }
        String type = asMap
                ? field.getMessageType().getFields().stream()
                        .map(ProtoPrinter::type)
                        .collect(Collectors.joining(", ", "map<", ">"))
                : label(field) + type(field);
        line(type + " " + field.getName() + " = " + field.getNumber() + bracketed(settings) + ";");
    }

    private String label(FieldDescriptor field) {
        if (field.isRepeated()) {
            return "repeated ";
        }
        if (editions) {
            return "";
        }
        if (field.isRequired()) {
            return "required ";
        }
        boolean optional = proto3
                ? field.toProto().getProto3Optional() && !field.isExtension()
                : field.getContainingOneof() == null;
        return optional ? "optional " : "";
    }

    static String type(FieldDescriptor field) {
        return switch (field.getType()) {
            case MESSAGE, GROUP -> "." + field.getMessageType().getFullName();
            case ENUM -> "." + field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
    }

    /** The first value of an enum is its default, so the values keep their order. */
    private void enums(List<EnumDescriptor> enums) {
        enums.stream()
                .sorted(Comparator.comparing(EnumDescriptor::getName))
                .map(EnumDescriptor::toProto)
                .forEach(type ->
                        block(visibility(type.getVisibility()) + "enum " + type.getName(), type.getOptions(), () -> {
                            type.getReservedRangeList()
                                    .forEach(
                                            range -> line("reserved " + range(range.getStart(), range.getEnd()) + ";"));
                            type.getReservedNameList().stream()
                                    .sorted()
                                    .forEach(name -> line("reserved " + (editions ? name : quoted(name)) + ";"));
                            type.getValueList()
                                    .forEach(value -> line(value.getName() + " = " + value.getNumber()
                                            + bracketed(options.print(value.getOptions())) + ";"));
                        }));
    }

    private static String range(int first, int last) {
        return first == last ? "" + first : first + " to " + (last >= NUMBER_MAX ? "max" : last);
    }

    private static String bracketed(List<String> settings) {
        return settings.isEmpty() ? "" : " [" + String.join(", ", settings) + "]";
    }

    private static String quoted(String text) {
        return '"' + TextFormat.escapeDoubleQuotesAndBackslashes(text).replace("\n", "\\n") + '"';
    }

    private void optionLines(Message own) {
        options.print(own).forEach(option -> line("option " + option + ";"));
    }

    private void block(String head, Message own, Runnable body) {
        out.append(indent.isEmpty() ? "\n" : "");
        line(head + " {");
        String outer = indent;
        indent += "  ";
        optionLines(own);
        body.run();
        indent = outer;
        line("}");
    }

    private void line(String text) {
        out.append(indent).append(text).append('\n');
    }
}
