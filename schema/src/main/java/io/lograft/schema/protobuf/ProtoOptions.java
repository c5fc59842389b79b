package io.lograft.schema.protobuf;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.TypeRegistry;
import io.lograft.base.text.Values;
import io.lograft.schema.model.Limits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts options between a .proto file's syntax and their messages, through Protobuf's text format. */
final class ProtoOptions {
    /** For the first pass, which links the extensions that custom options need. */
    static final ProtoOptions STANDARD = new ProtoOptions(null, TypeRegistry.getEmptyTypeRegistry(), "");

    private static final Pattern EXTENSION = Pattern.compile("\\[\\w");
    private static final TextFormat.Printer PRINTER =
            TextFormat.printer().escapingNonAscii(false).emittingSingleLine(true);

    private final @Nullable ExtensionRegistry extensions;
    private final TextFormat.Parser parser;
    private final String packageName;

    /** By name and scope. */
    private final Map<List<String>, String> fullNames = new HashMap<>();

    /** The lengths of the extensions' full names. Building a name for each of a scope's prefixes would take quadratic time. */
    private final BitSet nameLengths = new BitSet();

    private ProtoOptions(@Nullable ExtensionRegistry extensions, TypeRegistry types, String packageName) {
        this.extensions = extensions;
        this.parser = TextFormat.Parser.newBuilder().setTypeRegistry(types).build();
        this.packageName = packageName;
    }

    static ProtoOptions of(FileDescriptor file) {
        ProtoOptions options = new ProtoOptions(
                extensions(file),
                TypeRegistry.newBuilder().add(file.getMessageTypes()).build(),
                file.getPackage());
        declared(file)
                .forEach(extension ->
                        options.nameLengths.set(extension.getFullName().length()));
        return options;
    }

    static ExtensionRegistry extensions(FileDescriptor file) {
        ExtensionRegistry registry = ExtensionRegistry.newInstance();
        declared(file).forEach(extension -> {
            if (extension.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                registry.add(extension, DynamicMessage.getDefaultInstance(extension.getMessageType()));
            } else {
                registry.add(extension);
            }
        });
        return registry;
    }

    private static Stream<FieldDescriptor> declared(FileDescriptor file) {
        return Imports.closure(file).stream()
                .flatMap(each -> Stream.concat(
                        each.getExtensions().stream(),
                        ProtobufSchema.messages(each.getMessageTypes())
                                .flatMap(message -> message.getExtensions().stream())));
    }

    boolean knowsExtensions() {
        return extensions != null;
    }

    /** Empty in the first pass, which needs no scopes. */
    String packageName() {
        return packageName;
    }

    /** Parses {@code name = value}. {@code scope} is the full name of what has the option. */
    void parse(ProtoTokens tokens, String scope, Supplier<Message.Builder> target) {
        List<String> names = new ArrayList<>();
        List<String> fields = new ArrayList<>();
        do {
            boolean custom = tokens.takes("(");
            String name = custom ? tokens.qualifiedName() : tokens.name();
            if (custom) {
                tokens.expect(")");
            }
            names.add(name);
            fields.add(custom ? "[" + extension(name, scope) + "]" : name);
        } while (tokens.takes("."));
        tokens.expect("=");
        String value = value(tokens, scope);
        String text = String.join(" {", fields) + ": " + value + "}".repeat(fields.size() - 1);
        if (knowsExtensions() || !EXTENSION.matcher(text).find()) {
            merge(String.join(".", names), text, scope, target.get());
        }
    }

    /** A scalar, or a message in braces, in the text format. */
    private String value(ProtoTokens tokens, String scope) {
        StringBuilder text = new StringBuilder();
        int depth = 0;
        boolean listMayFollow = false;
        do {
            text.append(tokens.takes("-") && !tokens.sees("nan") ? " -" : " ");
            depth += tokens.sees("{") ? 1 : 0;
            depth -= tokens.sees("}") ? 1 : 0;
            boolean opensName = tokens.sees("[") && !listMayFollow;
            listMayFollow = tokens.sees(":");
            text.append(
                    switch (tokens.kind()) {
                        case STRING -> '"' + TextFormat.escapeBytes(tokens.string()) + '"';
                        case INTEGER -> tokens.integer().toString();
                        default -> tokens.next();
                    });
            if (opensName && tokens.kind() == ProtoTokens.Kind.NAME) {
                text.append(extension(tokens.qualifiedName(), scope));
            }
        } while (depth > 0);
        return text.toString();
    }

    /** {@code text} is one field of the options in the text format. */
    void merge(String name, String text, String scope, Message.Builder target) {
        Message.Builder one = target.getDefaultInstanceForType().newBuilderForType();
        try {
            parser.merge(text, Objects.requireNonNullElse(extensions, ExtensionRegistry.getEmptyRegistry()), one);
            target.mergeFrom(one.buildPartial());
        } catch (TextFormat.ParseException | IllegalArgumentException invalid) {
            throw Limits.invalid("the option " + Values.shown(name) + " of " + Values.shown(scope) + " is invalid: "
                    + Limits.detail(invalid.getMessage()));
        }
    }

    /** The full name of an extension, which is sought from the innermost scope outward. */
    String extension(String name, String scope) {
        return knowsExtensions()
                ? fullNames.computeIfAbsent(List.of(name, scope), key -> search(name, scope))
                : search(name, scope);
    }

    private String search(String name, String scope) {
        for (int end = scope.length(); extensions != null && end > 0; end = scope.lastIndexOf('.', end - 1)) {
            if (nameLengths.get(end + 1 + name.length())) {
                String candidate = scope.substring(0, end) + "." + name;
                if (extensions.findImmutableExtensionByName(candidate) != null) {
                    return candidate;
                }
            }
        }
        return name.replaceFirst("^\\.", "");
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
