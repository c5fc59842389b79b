package io.lograft.schema.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import io.lograft.base.text.Values;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.Reading;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.Source;
import io.lograft.schema.model.Steps;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A Protobuf file. */
public final class ProtobufSchema implements ParsedSchema {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/]++={0,2}");

    private static final int PACKAGE_CHARS_MAX = 511;

    private final String text;
    private final FileDescriptor file;

    /** Records mostly have the type of the one before. */
    private volatile @Nullable ProtoMessage last;

    public ProtobufSchema(Source source, Reading reading) {
        Imports imports = imports(source, reading, new HashMap<>());
        // A descriptor takes the same path as a text, so that both give the same schema.
        this.text = asText(source.text(), imports);
        this.file = ProtoFiles.parse("", text, imports);
    }

    /** Each file imports what its own references name. In {@code parsed}, a file is empty until its references are parsed. */
    private static Imports imports(
            Source source, Reading reading, Map<Map.Entry<String, Source>, Optional<FileDescriptor>> parsed) {
        Imports imports = new Imports(reading);
        if (reading == Reading.FORMER) {
            source.references()
                    .forEach((name, other) ->
                            imports.add(name, () -> ProtoFiles.parse(name, asText(other.text(), imports), imports)));
            return imports;
        }
        for (Map.Entry<String, Source> reference : source.nearestFirst()) {
            String name = reference.getKey();
            if (!imports.has(name) && parsed.putIfAbsent(reference, Optional.empty()) == null) {
                Imports own = imports(reference.getValue(), reading, parsed);
                parsed.put(
                        reference,
                        Optional.of(ProtoFiles.parse(
                                name, asText(reference.getValue().text(), own), own)));
            }
            parsed.getOrDefault(reference, Optional.empty()).ifPresent(file -> imports.add(name, () -> file));
        }
        return imports;
    }

    private static String asText(String source, Imports imports) {
        if (!BASE64.matcher(source).matches()) {
            return source;
        }
        try {
            FileDescriptorProto proto =
                    FileDescriptorProto.parseFrom(Base64.getDecoder().decode(source));
            return ProtoPrinter.print(imports.link(proto.toBuilder()
                    .addAllDependency(proto.getOptionDependencyList())
                    .clearOptionDependency()
                    .build()));
        } catch (InvalidProtocolBufferException | IllegalArgumentException malformed) {
            throw Limits.invalid("the schema is neither a .proto file nor a FileDescriptorProto in base64: "
                    + Limits.detail(malformed.getMessage()));
        }
    }

    /** The text of a generated file's schema. */
    public static String textOf(FileDescriptor generated) {
        return ProtoPrinter.print(generated);
    }

    /** Whether an import needs no reference. */
    public static boolean isBuiltIn(String name) {
        return Imports.isBuiltIn(name);
    }

    /** A FileDescriptorProto in base64. */
    public String serialized() {
        return Base64.getEncoder()
                .encodeToString(
                        file.toProto().toBuilder().setName("default").build().toByteArray());
    }

    public FileDescriptor descriptor() {
        return file;
    }

    /** The numbers of its fields, extensions and enum values. */
    public List<Integer> numbers() {
        List<Descriptor> messages = messages(file.getMessageTypes()).toList();
        return Stream.concat(
                        Stream.concat(
                                        file.getExtensions().stream(),
                                        messages.stream()
                                                .flatMap(message -> Stream.concat(
                                                        message.getFields().stream(),
                                                        message.getExtensions().stream())))
                                .map(FieldDescriptor::getNumber),
                        Stream.concat(
                                        file.getEnumTypes().stream(),
                                        messages.stream().flatMap(message -> message.getEnumTypes().stream()))
                                .flatMap(type -> type.getValues().stream())
                                .map(EnumValueDescriptor::getNumber))
                .toList();
    }

    @Override
    public void checkNew() {
        if (file.getPackage().length() > PACKAGE_CHARS_MAX) {
            throw Limits.invalid("the package's name has more than " + PACKAGE_CHARS_MAX + " characters; shorten it");
        }
    }

    @Override
    public SchemaType type() {
        return SchemaType.SCHEMA_TYPE_PROTOBUF;
    }

    @Override
    public long heapBytes() {
        return Imports.closure(file).stream()
                        .filter(each -> !Imports.isShared(each))
                        .mapToLong(each -> DescriptorSize.of(each.toProto()).heapBytes())
                        .sum()
                + 2L * text.length();
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String normalized() {
        return ProtoPrinter.print(file);
    }

    @Override
    public List<Incompatibility> problemsReading(ParsedSchema writer, Steps steps) {
        return ProtoEvolution.problems(file, ((ProtobufSchema) writer).file, steps);
    }

    /** No indexes stand for the first message. */
    @Override
    public ProtoMessage recordType(List<Integer> indexes) {
        List<Descriptor> choices = file.getMessageTypes();
        Descriptor message = null;
        for (int index : indexes.isEmpty() ? List.of(0) : indexes) {
            if (index < 0 || index >= choices.size()) {
                throw new RecordMismatch("the schema has no message with the indexes " + indexes);
            }
            message = choices.get(index);
            if (message.getOptions().getMapEntry()) {
                // Some clients do not count the entries of maps.
                message = choices.stream()
                        .filter(choice -> !choice.getOptions().getMapEntry())
                        .skip(index)
                        .findFirst()
                        .orElse(message);
            }
            choices = message.getNestedTypes();
        }
        ProtoMessage type = last;
        if (type == null || !type.descriptor().equals(message)) {
            type = new ProtoMessage(Objects.requireNonNull(message));
            last = type;
        }
        return type;
    }

    /** The message of this name, with or without the package. */
    public ProtoMessage recordType(String name) {
        return messages(file.getMessageTypes())
                .filter(message -> message.getFullName().equals(name)
                        || message.getFullName().equals(file.getPackage() + "." + name))
                .findFirst()
                .map(ProtoMessage::new)
                .orElseThrow(() -> new RecordMismatch("the schema has no message " + Values.shown(name) + ", only "
                        + Limits.detail(messages(file.getMessageTypes())
                                .map(Descriptor::getFullName)
                                .collect(Collectors.joining(", ")))));
    }

    /** With their nested messages, but without the entries of maps. */
    static Stream<Descriptor> messages(List<Descriptor> outer) {
        return outer.stream()
                .filter(message -> !message.getOptions().getMapEntry())
                .flatMap(message -> Stream.concat(Stream.of(message), messages(message.getNestedTypes())));
    }
}
