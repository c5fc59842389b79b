package io.lograft.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.Reading;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Turns the text of a .proto file into the linked descriptor that protoc would produce. */
final class ProtoFiles {
    private static final Set<String> SCALARS = Set.of(
            "double",
            "float",
            "int64",
            "uint64",
            "int32",
            "fixed64",
            "fixed32",
            "bool",
            "string",
            "bytes",
            "uint32",
            "sfixed32",
            "sfixed64",
            "sint32",
            "sint64");

    private static final String META_FILE = "confluent/meta.proto";
    private static final Pattern META_OPTION =
            Pattern.compile("\\(\\.?confluent\\.(file|message|field|enum|enum_value)_meta\\)");

    private static final Pattern UNDERSCORES = Pattern.compile("_+([^_]?)");

    private ProtoFiles() {}

    /** A text that protoc's grammar refuses is read as by Confluent's registry, which is more lenient. */
    static FileDescriptor parse(String name, String text, Imports imports) {
        if (imports.reading() == Reading.FORMER) {
            return parse(name, text, imports, WireSyntax::parse);
        }
        try {
            return parse(name, text, imports, ProtoSyntax::parse);
        } catch (LograftException refused) {
            try {
                return parse(name, text, imports, WireSyntax::parse);
            } catch (RuntimeException | StackOverflowError alsoRefused) {
                throw refused;
            }
        }
    }

    /** The first pass links the extensions that the second needs for custom options. */
    private static FileDescriptor parse(
            String name,
            String text,
            Imports imports,
            BiFunction<String, ProtoOptions, FileDescriptorProto.Builder> syntax) {
        FileDescriptor linked = imports.link(withMeta(syntax.apply(text, ProtoOptions.STANDARD), text)
                .setName(name)
                .build());
        FileDescriptorProto.Builder file =
                withMeta(syntax.apply(text, ProtoOptions.of(linked)), text).setName(name);
        qualify(file.getMessageTypeBuilderList(), linked.getMessageTypes());
        qualifyFields(file.getExtensionBuilderList(), linked.getExtensions());
        linked.getServices()
                .forEach(service -> service.getMethods()
                        .forEach(method -> file.getServiceBuilder(service.getIndex())
                                .getMethodBuilder(method.getIndex())
                                .setInputType("." + method.getInputType().getFullName())
                                .setOutputType("." + method.getOutputType().getFullName())));
        return imports.link(file.build());
    }

    /** Confluent's converter uses its options without importing them. */
    private static FileDescriptorProto.Builder withMeta(FileDescriptorProto.Builder file, String text) {
        return META_OPTION.matcher(text).find() && !file.getDependencyList().contains(META_FILE)
                ? file.addDependency(META_FILE)
                : file;
    }

    private static void qualify(List<DescriptorProto.Builder> messages, List<Descriptor> linked) {
        for (Descriptor type : linked) {
            DescriptorProto.Builder message = messages.get(type.getIndex());
            qualify(message.getNestedTypeBuilderList(), type.getNestedTypes());
            checkReserved(type);
            qualifyFields(message.getFieldBuilderList(), type.getFields());
            qualifyFields(message.getExtensionBuilderList(), type.getExtensions());
        }
    }

    private static void checkReserved(Descriptor message) {
        NavigableMap<Integer, FieldDescriptor> byNumber = new TreeMap<>();
        message.getFields().forEach(field -> byNumber.put(field.getNumber(), field));
        Stream.concat(
                        message.toProto().getReservedRangeList().stream()
                                .flatMap(range -> Stream.ofNullable(byNumber.ceilingEntry(range.getStart()))
                                        .filter(next -> next.getKey() < range.getEnd())
                                        .map(Map.Entry::getValue)),
                        message.toProto().getReservedNameList().stream()
                                .flatMap(name -> Stream.ofNullable(message.findFieldByName(name))))
                .findFirst()
                .ifPresent(field -> {
                    throw Limits.invalid(
                            "the field " + Values.shown(field.getFullName()) + " has a reserved number or name");
                });
    }

    private static void qualifyFields(List<FieldDescriptorProto.Builder> fields, List<FieldDescriptor> linked) {
        for (FieldDescriptor field : linked) {
            FieldDescriptorProto.Builder proto = fields.get(field.getIndex());
            Descriptor owner = field.getContainingType();

            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                proto.setType(proto.hasType() ? proto.getType() : FieldDescriptorProto.Type.TYPE_MESSAGE);
                proto.setTypeName("." + field.getMessageType().getFullName());
            } else if (field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                proto.setType(FieldDescriptorProto.Type.TYPE_ENUM);
                proto.setTypeName("." + field.getEnumType().getFullName());
            }
            if (field.isExtension()) {
                proto.setExtendee("." + owner.getFullName());
            }
        }
    }

    static void checkDepth(int depth) {
        if (depth >= Limits.NESTING_MAX / 4) {
            throw Limits.invalid(
                    "messages are declared more than " + depth + " levels deep; declare them at the top level");
        }
    }

    static void checkFirstValue(String enumName, int number) {
        if (number != 0) {
            throw Limits.invalid("the first value of the enum " + Values.shown(enumName) + " must be 0 in proto3");
        }
    }

    static DescriptorProto mapEntry(String field, String key, String value) {
        DescriptorProto.Builder entry = DescriptorProto.newBuilder()
                .setName(camelCase("_" + field) + "Entry")
                .addField(field("key", 1, key))
                .addField(field("value", 2, value));
        entry.getOptionsBuilder().setMapEntry(true);
        return entry.build();
    }

    /** A field's default JSON name. */
    static String camelCase(String name) {
        return UNDERSCORES.matcher(name).replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
    }

    static FieldDescriptorProto.Builder field(String name, int number, String type) {
        FieldDescriptorProto.Builder field = FieldDescriptorProto.newBuilder()
                .setName(name)
                .setNumber(number)
                .setLabel(Label.LABEL_OPTIONAL);
        return SCALARS.contains(type)
                ? field.setType(FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)))
                : field.setTypeName(type);
    }
}
