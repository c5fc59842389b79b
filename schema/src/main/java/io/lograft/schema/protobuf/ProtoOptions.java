package io.lograft.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.squareup.wire.schema.internal.parser.OptionElement;
import io.lograft.base.text.Values;
import io.lograft.schema.model.Limits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts options between a .proto file's syntax and their messages, through Protobuf's text format. */
final class ProtoOptions {
    /** For the first pass, which links the extensions that custom options need. */
    static final ProtoOptions STANDARD = new ProtoOptions(null);

    private static final TextFormat.Printer PRINTER =
            TextFormat.printer().escapingNonAscii(false).emittingSingleLine(true);

    private final @Nullable ExtensionRegistry extensions;

    private ProtoOptions(@Nullable ExtensionRegistry extensions) {
        this.extensions = extensions;
    }

    static ProtoOptions of(FileDescriptor file) {
        return new ProtoOptions(extensions(file));
    }

    static ExtensionRegistry extensions(FileDescriptor file) {
        ExtensionRegistry registry = ExtensionRegistry.newInstance();
        for (FileDescriptor each : Imports.closure(file)) {
            Stream.concat(
                            each.getExtensions().stream(),
                            ProtobufSchema.messages(each.getMessageTypes())
                                    .flatMap(message -> message.getExtensions().stream()))
                    .forEach(extension -> {
                        if (extension.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                            registry.add(extension, DynamicMessage.getDefaultInstance(extension.getMessageType()));
                        } else {
                            registry.add(extension);
                        }
                    });
        }
        return registry;
    }

    /** {@code scope} is the full name of what has the options. {@code target} is asked only if there are any. */
    void merge(List<OptionElement> options, String scope, Supplier<Message.Builder> target) {
        for (OptionElement option : options) {
            if (extensions == null && option.isParenthesized()) {
                continue;
            }
            Message.Builder builder = target.get();
            Message.Builder one = builder.getDefaultInstanceForType().newBuilderForType();
            try {
                TextFormat.merge(
                        field(option, scope),
                        Objects.requireNonNullElse(extensions, ExtensionRegistry.getEmptyRegistry()),
                        one);
                builder.mergeFrom(one.buildPartial());
            } catch (TextFormat.ParseException invalid) {
                throw Limits.invalid("the option " + Values.shown(option.getName()) + " of " + Values.shown(scope)
                        + " is invalid: " + Limits.detail(invalid.getMessage()));
            }
        }
    }

    private String field(OptionElement option, String scope) {
        String value = option.getValue() instanceof OptionElement inner
                ? "{" + field(inner, scope) + "}"
                : value(option.getKind(), option.getValue());
        if (option.isParenthesized()) {
            return "[" + extension(option.getName(), scope) + "]: " + value;
        }
        return option.getName().replace(".", " {") + ": " + value
                + "}".repeat((int)
                        option.getName().chars().filter(each -> each == '.').count());
    }

    private String extension(String name, String scope) {
        for (String outer = scope; !outer.isEmpty(); outer = outer.substring(0, Math.max(0, outer.lastIndexOf('.')))) {
            if (extensions != null && extensions.findImmutableExtensionByName(outer + "." + name) != null) {
                return outer + "." + name;
            }
        }
        return name.replaceFirst("^\\.", "");
    }

    private static String value(OptionElement.Kind kind, @Nullable Object value) {
        if (value instanceof OptionElement.OptionPrimitive primitive) {
            return value(primitive.getKind(), primitive.getValue());
        }
        if (value instanceof Map<?, ?> fields) {
            return fields.entrySet().stream()
                    .map(field -> field.getKey() + ": " + value(OptionElement.Kind.STRING, field.getValue()))
                    .collect(Collectors.joining(" ", "{", "}"));
        }
        if (value instanceof List<?> elements) {
            return elements.stream()
                    .map(element -> value(OptionElement.Kind.STRING, element))
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        return kind == OptionElement.Kind.STRING
                ? '"' + TextFormat.escapeBytes(ByteString.copyFromUtf8(String.valueOf(value))) + '"'
                : String.valueOf(value);
    }

    /** Each option as {@code name = value}, by field number. */
    List<String> print(Message options) {
        List<String> printed = new ArrayList<>();
        try {
            DynamicMessage.parseFrom(
                            options.getDescriptorForType(), options.toByteString(), Objects.requireNonNull(extensions))
                    .getAllFields()
                    .forEach((field, value) -> {
                        String name = field.isExtension() ? "(" + field.getFullName() + ")" : field.getName();
                        for (Object element : field.isRepeated() ? (List<?>) value : List.of(value)) {
                            printed.add(name + " = " + print(field, element));
                        }
                    });
        } catch (InvalidProtocolBufferException malformed) {
            throw Limits.invalid("an option is malformed: " + Limits.detail(malformed.getMessage()));
        }
        return printed;
    }

    static String print(FieldDescriptor field, Object value) {
        if (value instanceof Message message) {
            return "{ " + PRINTER.printToString(message) + "}";
        }
        StringBuilder text = new StringBuilder();
        try {
            PRINTER.printFieldValue(field, value, text);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString();
    }
}
