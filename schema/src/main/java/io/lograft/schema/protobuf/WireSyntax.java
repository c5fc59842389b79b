package io.lograft.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumConstantElement;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.ExtendElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.OptionElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.RpcElement;
import com.squareup.wire.schema.internal.parser.ServiceElement;
import com.squareup.wire.schema.internal.parser.TypeElement;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.Limits;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kotlin.ranges.IntRange;
import org.jspecify.annotations.Nullable;

/**
 * Reads a .proto file with Wire's parser, as release 0.2.0 and Confluent's registry do. Stored texts and their fingerprints depend on
 * its leniency and on its mistakes, so what it makes of a text must not change.
 */
final class WireSyntax {
    private static final Pattern MAP = Pattern.compile("map<\\s*(\\w+)\\s*,\\s*([\\w.]+)\\s*>");
    private static final Comparator<Location> IN_FILE =
            Comparator.comparingInt(Location::getLine).thenComparingInt(Location::getColumn);

    private final boolean proto3;
    private final ProtoOptions options;

    private WireSyntax(ProtoFileElement file, ProtoOptions options) {
        this.proto3 = file.getSyntax() == Syntax.PROTO_3;
        this.options = options;
    }

    static FileDescriptorProto.Builder parse(String text, ProtoOptions options) {
        ProtoFileElement tree;
        try {
            tree = ProtoParser.Companion.parse(Location.Companion.get("schema"), text);
        } catch (RuntimeException malformed) {
            throw Limits.invalid("the Protobuf schema is invalid: " + Limits.detail(malformed.getMessage()));
        }
        return new WireSyntax(tree, options).file(tree);
    }

    private FileDescriptorProto.Builder file(ProtoFileElement tree) {
        FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();
        String scope = Objects.requireNonNullElse(tree.getPackageName(), "");
        if (!scope.isEmpty()) {
            file.setPackage(scope);
        }
        if (proto3) {
            file.setSyntax("proto3");
        }
        file.addAllDependency(tree.getImports()).addAllDependency(tree.getWeakImports());
        tree.getPublicImports()
                .forEach(each ->
                        file.addPublicDependency(file.getDependencyCount()).addDependency(each));
        merge(tree.getOptions(), scope, file::getOptionsBuilder);
        for (TypeElement type : tree.getTypes()) {
            if (type instanceof MessageElement message) {
                file.addMessageType(message(message, scope, 0));
            } else {
                file.addEnumType(enumeration((EnumElement) type, scope));
            }
        }
        // Wire lists the extensions of nested scopes here too.
        Set<Location> nested = new HashSet<>();
        collectExtends(tree.getTypes(), nested);
        file.addAllExtension(extensions(
                tree.getExtendDeclarations().stream()
                        .filter(each -> !nested.contains(each.getLocation()))
                        .toList(),
                scope));
        tree.getServices().forEach(service -> service(service, scope, file.addServiceBuilder()));
        return file;
    }

    private static void collectExtends(List<TypeElement> types, Set<Location> into) {
        for (TypeElement type : types) {
            if (type instanceof MessageElement message) {
                message.getExtendDeclarations().forEach(each -> into.add(each.getLocation()));
                collectExtends(message.getNestedTypes(), into);
            }
        }
    }

    private DescriptorProto message(MessageElement tree, String outer, int depth) {
        String scope = Incompatibility.child(outer, tree.getName());
        ProtoFiles.checkDepth(depth);
        if (!tree.getGroups().isEmpty()
                || tree.getOneOfs().stream()
                        .anyMatch(oneof -> !oneof.getGroups().isEmpty())) {
            throw groupIn(scope);
        }
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(tree.getName());
        merge(tree.getOptions(), scope, message::getOptionsBuilder);
        // Message indexes count nested messages and map entries in the order of the file.
        Map<Location, DescriptorProto> nested = new TreeMap<>(IN_FILE);
        Map<Location, FieldDescriptorProto.Builder> fields = new TreeMap<>(IN_FILE);
        for (OneOfElement oneof : tree.getOneOfs()) {
            oneof.getFields()
                    .forEach(field -> fields.put(
                            field.getLocation(), field(field, scope).setOneofIndex(message.getOneofDeclCount())));
            OneofDescriptorProto.Builder declaration =
                    message.addOneofDeclBuilder().setName(oneof.getName());
            merge(oneof.getOptions(), scope, declaration::getOptionsBuilder);
        }
        for (FieldElement element : tree.getFields()) {
            FieldDescriptorProto.Builder field = field(element, scope);
            fields.put(element.getLocation(), field);
            Matcher map = MAP.matcher(element.getType());
            if (map.matches()) {
                DescriptorProto entry = ProtoFiles.mapEntry(element.getName(), map.group(1), map.group(2));
                nested.put(element.getLocation(), entry);
                field.setLabel(Label.LABEL_REPEATED).setTypeName(entry.getName());
            } else if (proto3 && element.getLabel() == Field.Label.OPTIONAL) {
                field.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName("_" + element.getName());
            }
        }
        fields.values().forEach(message::addField);
        for (TypeElement type : tree.getNestedTypes()) {
            if (type instanceof MessageElement inner) {
                nested.put(inner.getLocation(), message(inner, scope, depth + 1));
            } else {
                message.addEnumType(enumeration((EnumElement) type, scope));
            }
        }
        tree.getReserveds()
                .forEach(reserved -> ranges(
                        reserved.getValues(),
                        message::addReservedName,
                        (first, last) -> message.addReservedRangeBuilder()
                                .setStart(first)
                                .setEnd(last + 1)));
        tree.getExtensions()
                .forEach(range -> ranges(
                        range.getValues(),
                        name -> {},
                        (first, last) -> message.addExtensionRangeBuilder()
                                .setStart(first)
                                .setEnd(last + 1)));
        return message.addAllNestedType(nested.values())
                .addAllExtension(extensions(tree.getExtendDeclarations(), scope))
                .build();
    }

    private static LograftException groupIn(String message) {
        return Limits.invalid(
                "the message " + Values.shown(message) + " has a group, which is not supported; use a nested message");
    }

    private static void ranges(List<Object> values, Consumer<String> name, BiConsumer<Integer, Integer> range) {
        for (Object value : values) {
            if (value instanceof Integer number) {
                range.accept(number, number);
            } else if (value instanceof IntRange numbers) {
                range.accept(numbers.getFirst(), numbers.getLast());
            } else {
                name.accept(value.toString());
            }
        }
    }

    private List<FieldDescriptorProto> extensions(List<ExtendElement> declarations, String scope) {
        return declarations.stream()
                .flatMap(extend -> extend.getFields().stream()
                        .map(field -> field(field, scope)
                                .setExtendee(extend.getName())
                                .build()))
                .toList();
    }

    private FieldDescriptorProto.Builder field(FieldElement tree, String scope) {
        FieldDescriptorProto.Builder field = ProtoFiles.field(tree.getName(), tree.getTag(), tree.getType());
        if (tree.getLabel() == Field.Label.REPEATED) {
            field.setLabel(Label.LABEL_REPEATED);
        } else if (tree.getLabel() == Field.Label.REQUIRED) {
            field.setLabel(Label.LABEL_REQUIRED);
        }
        String fallback = tree.getDefaultValue();
        if (fallback != null) {
            field.setDefaultValue(
                    tree.getType().equals("bytes")
                            ? TextFormat.escapeBytes(fallback.getBytes(StandardCharsets.ISO_8859_1))
                            : fallback);
        }
        if (tree.getJsonName() != null) {
            field.setJsonName(tree.getJsonName());
        }
        merge(tree.getOptions(), scope + "." + tree.getName(), field::getOptionsBuilder);
        return field;
    }

    private EnumDescriptorProto enumeration(EnumElement tree, String outer) {
        String scope = Incompatibility.child(outer, tree.getName());
        if (proto3 && !tree.getConstants().isEmpty()) {
            ProtoFiles.checkFirstValue(scope, tree.getConstants().get(0).getTag());
        }
        EnumDescriptorProto.Builder type = EnumDescriptorProto.newBuilder().setName(tree.getName());
        merge(tree.getOptions(), scope, type::getOptionsBuilder);
        for (EnumConstantElement constant : tree.getConstants()) {
            EnumValueDescriptorProto.Builder value =
                    type.addValueBuilder().setName(constant.getName()).setNumber(constant.getTag());
            merge(constant.getOptions(), scope, value::getOptionsBuilder);
        }
        tree.getReserveds()
                .forEach(reserved -> ranges(
                        reserved.getValues(),
                        type::addReservedName,
                        (first, last) ->
                                type.addReservedRangeBuilder().setStart(first).setEnd(last)));
        return type.build();
    }

    private void service(ServiceElement tree, String scope, ServiceDescriptorProto.Builder service) {
        merge(tree.getOptions(), scope, service.setName(tree.getName())::getOptionsBuilder);
        for (RpcElement rpc : tree.getRpcs()) {
            MethodDescriptorProto.Builder method = service.addMethodBuilder()
                    .setName(rpc.getName())
                    .setInputType(rpc.getRequestType())
                    .setOutputType(rpc.getResponseType())
                    .setClientStreaming(rpc.getRequestStreaming())
                    .setServerStreaming(rpc.getResponseStreaming());
            merge(rpc.getOptions(), scope, method::getOptionsBuilder);
        }
    }

    private void merge(List<OptionElement> given, String scope, Supplier<Message.Builder> target) {
        for (OptionElement option : given) {
            if (options.knowsExtensions() || !option.isParenthesized()) {
                options.merge(option.getName(), optionText(option, scope), scope, target.get());
            }
        }
    }

    private String optionText(OptionElement option, String scope) {
        String value = option.getValue() instanceof OptionElement inner
                ? "{" + optionText(inner, scope) + "}"
                : value(option.getKind(), option.getValue());
        if (option.isParenthesized()) {
            return "[" + options.extension(option.getName(), scope) + "]: " + value;
        }
        return option.getName().replace(".", " {") + ": " + value
                + "}".repeat((int)
                        option.getName().chars().filter(each -> each == '.').count());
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
}
