package io.lograft.schema.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.Edition;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumValueDescriptorProto;
import com.google.protobuf.DescriptorProtos.ExtensionRangeOptions;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto.Label;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.OneofDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.SymbolVisibility;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.lograft.base.text.Values;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.protobuf.ProtoTokens.Kind;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Parses a .proto file by protoc's grammar, into a descriptor whose type names are not resolved yet. */
final class ProtoSyntax {
    private static final int NUMBER_MAX = (1 << 29) - 1;

    private final ProtoTokens tokens;
    private final ProtoOptions options;
    private final FileDescriptorProto.Builder file = FileDescriptorProto.newBuilder();

    /** A file or a message, which gets the types that groups and maps declare. */
    private record Scope(String name, int depth, Consumer<DescriptorProto> types) {}

    private ProtoSyntax(String text, ProtoOptions options) {
        this.tokens = new ProtoTokens(text);
        this.options = options;
    }

    static FileDescriptorProto.Builder parse(String text, ProtoOptions options) {
        return new ProtoSyntax(text, options).file();
    }

    private FileDescriptorProto.Builder file() {
        syntax();
        Scope scope = new Scope(options.packageName(), 0, file::addMessageType);
        while (tokens.kind() != Kind.END) {
            if (tokens.takes("import")) {
                dependency();
            } else if (!file.hasPackage() && tokens.takes("package")) {
                file.setPackage(tokens.qualifiedName());
                tokens.expect(";");
            } else if (tokens.takes("service")) {
                service(scope.name, file.addServiceBuilder().setName(tokens.name()));
            } else if (!option(scope.name, file::getOptionsBuilder)
                    && !declaration(scope, file::addEnumType, file::addExtension)
                    && !tokens.takes(";")) {
                throw tokens.expected("a declaration, such as a message");
            }
        }
        return file;
    }

    private void syntax() {
        if (!tokens.sees("syntax") && !tokens.sees("edition")) {
            return;
        }
        String keyword = tokens.next();
        tokens.expect("=");
        String value = tokens.string().toStringUtf8();
        switch (keyword + " " + value) {
            case "syntax proto2" -> file.clearSyntax();
            case "syntax proto3" -> file.setSyntax(value);
            case "edition 2023", "edition 2024", "edition 2026" ->
                file.setSyntax("editions").setEdition(Edition.valueOf("EDITION_" + value));
            default ->
                throw tokens.invalid("the " + keyword + " " + Values.shown(value)
                        + " is unknown; use the syntax proto2 or proto3, or the edition 2023, 2024 or 2026");
        }
        tokens.expect(";");
    }

    private boolean isProto3() {
        return file.getSyntax().equals("proto3");
    }

    private void dependency() {
        if (tokens.takes("public")) {
            file.addPublicDependency(file.getDependencyCount());
        } else if (tokens.sees("weak") || tokens.sees("option")) {
            tokens.next();
        }
        file.addDependency(tokens.string().toStringUtf8());
        tokens.expect(";");
    }

    /** Parses a message, an enum or extensions, if one comes next. */
    private boolean declaration(
            Scope scope, Consumer<EnumDescriptorProto> enums, Consumer<FieldDescriptorProto> extensions) {
        Optional<SymbolVisibility> visibility = Optional.empty();
        if (file.getEdition().getNumber() >= Edition.EDITION_2024_VALUE
                && (tokens.sees("export") || tokens.sees("local"))) {
            visibility = Optional.of(
                    SymbolVisibility.valueOf("VISIBILITY_" + tokens.next().toUpperCase(Locale.ROOT)));
        }
        if (tokens.takes("message")) {
            DescriptorProto.Builder message = message(tokens.name(), scope);
            visibility.ifPresent(message::setVisibility);
            scope.types.accept(message.build());
        } else if (tokens.takes("enum")) {
            EnumDescriptorProto.Builder type = enumeration(tokens.name(), scope.name);
            visibility.ifPresent(type::setVisibility);
            enums.accept(type.build());
        } else if (visibility.isPresent()) {
            throw tokens.expected("a message or an enum");
        } else if (tokens.takes("extend")) {
            String extendee = tokens.qualifiedName();
            block(() ->
                    extensions.accept(field(scope, false).setExtendee(extendee).build()));
        } else {
            return false;
        }
        return true;
    }

    private void block(Runnable statement) {
        tokens.expect("{");
        while (!tokens.takes("}")) {
            if (!tokens.takes(";")) {
                statement.run();
            }
        }
    }

    private DescriptorProto.Builder message(String name, Scope outer) {
        ProtoFiles.checkDepth(outer.depth);
        DescriptorProto.Builder message = DescriptorProto.newBuilder().setName(name);
        Scope scope = new Scope(Incompatibility.child(outer.name, name), outer.depth + 1, message::addNestedType);
        block(() -> {
            if (tokens.takes("oneof")) {
                oneof(message, scope);
            } else if (tokens.takes("reserved")) {
                reserved(
                        message::addReservedName,
                        NUMBER_MAX,
                        (first, last) -> message.addReservedRangeBuilder()
                                .setStart(first)
                                .setEnd(after(last)));
            } else if (tokens.takes("extensions")) {
                ranges(
                        NUMBER_MAX,
                        (first, last) -> message.addExtensionRangeBuilder()
                                .setStart(first)
                                .setEnd(after(last)));
                // They only restrict the files that extend the message.
                settings(() -> options.parse(tokens, scope.name, ExtensionRangeOptions::newBuilder));
            } else if (!option(scope.name, message::getOptionsBuilder)
                    && !declaration(scope, message::addEnumType, message::addExtension)) {
                message.addField(field(scope, false));
            }
        });
        addSyntheticOneofs(message);
        if (message.getOptions().getMessageSetWireFormat()) {
            message.getExtensionRangeBuilderList().stream()
                    .filter(range -> range.getEnd() > NUMBER_MAX)
                    .forEach(range -> range.setEnd(Integer.MAX_VALUE));
        }
        return message;
    }

    private static int after(int last) {
        return Math.min(last, Integer.MAX_VALUE - 1) + 1;
    }

    /** In proto3, an optional field is the only member of a oneof. */
    private static void addSyntheticOneofs(DescriptorProto.Builder message) {
        Set<String> names = new HashSet<>();
        message.getFieldList().forEach(field -> names.add(field.getName()));
        message.getOneofDeclList().forEach(oneof -> names.add(oneof.getName()));
        for (FieldDescriptorProto.Builder field : message.getFieldBuilderList()) {
            if (field.getProto3Optional()) {
                String name = (field.getName().startsWith("_") ? "" : "_") + field.getName();
                while (!names.add(name)) {
                    name = "X" + name;
                }
                field.setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName(name);
            }
        }
    }

    private void oneof(DescriptorProto.Builder message, Scope scope) {
        int index = message.getOneofDeclCount();
        OneofDescriptorProto.Builder oneof = message.addOneofDeclBuilder().setName(tokens.name());
        block(() -> {
            if (!option(scope.name, oneof::getOptionsBuilder)) {
                message.addField(field(scope, true).setOneofIndex(index));
            }
        });
    }

    private FieldDescriptorProto.Builder field(Scope scope, boolean inOneof) {
        if (!inOneof && tokens.sees("map") && tokens.seesNext("<")) {
            return map(scope);
        }
        String label = inOneof ? "" : label();
        boolean group = file.getSyntax().isEmpty() && tokens.takes("group");
        String type = tokens.qualifiedName();
        FieldDescriptorProto.Builder field =
                ProtoFiles.field(group ? type.toLowerCase(Locale.ROOT) : tokens.name(), number(), type);
        if (!label.isEmpty()) {
            field.setLabel(Label.valueOf("LABEL_" + label.toUpperCase(Locale.ROOT)));
        }
        if (isProto3() && label.equals("optional")) {
            field.setProto3Optional(true);
        }
        fieldSettings(field, scope);
        if (group) {
            scope.types.accept(message(type, scope).build());
            return field.setType(FieldDescriptorProto.Type.TYPE_GROUP).setTypeName(type);
        }
        tokens.expect(";");
        return field;
    }

    private String label() {
        boolean proto2 = file.getSyntax().isEmpty();
        if (tokens.sees("repeated")
                || (tokens.sees("optional") && !file.hasEdition())
                || (tokens.sees("required") && proto2)) {
            return tokens.next();
        }
        if (proto2) {
            throw tokens.expected("required, optional or repeated, because the syntax is proto2");
        }
        if (tokens.sees("optional") || tokens.sees("required")) {
            throw tokens.invalid("this syntax or edition has no such label; remove it");
        }
        return "";
    }

    private int number() {
        tokens.expect("=");
        return tokens.int32();
    }

    private FieldDescriptorProto.Builder map(Scope scope) {
        tokens.next();
        tokens.expect("<");
        String key = tokens.qualifiedName();
        tokens.expect(",");
        String value = tokens.qualifiedName();
        tokens.expect(">");
        String name = tokens.name();
        DescriptorProto.Builder entry = ProtoFiles.mapEntry(name, key, value).toBuilder();
        FieldDescriptorProto.Builder field =
                ProtoFiles.field(name, number(), entry.getName()).setLabel(Label.LABEL_REPEATED);
        fieldSettings(field, scope);
        tokens.expect(";");
        if (field.getOptions().hasFeatures()) {
            entry.getFieldBuilderList()
                    .forEach(part -> part.getOptionsBuilder()
                            .setFeatures(field.getOptions().getFeatures()));
        }
        scope.types.accept(entry.build());
        return field;
    }

    private void fieldSettings(FieldDescriptorProto.Builder field, Scope scope) {
        if (!tokens.takes("[")) {
            return;
        }
        do {
            if (tokens.takes("default")) {
                tokens.expect("=");
                defaultValue(field);
            } else if (tokens.takes("json_name")) {
                tokens.expect("=");
                field.setJsonNameBytes(tokens.string());
            } else {
                options.parse(tokens, scope.name + "." + field.getName(), field::getOptionsBuilder);
            }
        } while (tokens.takes(","));
        tokens.expect("]");
    }

    private void defaultValue(FieldDescriptorProto.Builder field) {
        FieldDescriptorProto.Type type = field.hasType() ? field.getType() : FieldDescriptorProto.Type.TYPE_ENUM;
        if (type == FieldDescriptorProto.Type.TYPE_STRING) {
            field.setDefaultValueBytes(tokens.string());
        } else if (type == FieldDescriptorProto.Type.TYPE_BYTES) {
            field.setDefaultValue(TextFormat.escapeBytes(tokens.string()));
        } else if (type == FieldDescriptorProto.Type.TYPE_BOOL && !tokens.sees("true") && !tokens.sees("false")) {
            throw tokens.expected("true or false");
        } else {
            String sign = tokens.takes("-") && !tokens.sees("nan") ? "-" : "";
            field.setDefaultValue(sign + (tokens.kind() == Kind.INTEGER ? tokens.integer() : tokens.next()));
        }
    }

    /** The end of a statement, with the options in brackets that may precede it. */
    private void settings(Runnable setting) {
        if (tokens.takes("[")) {
            do {
                setting.run();
            } while (tokens.takes(","));
            tokens.expect("]");
        }
        tokens.expect(";");
    }

    private void reserved(Consumer<String> names, int max, BiConsumer<Integer, Integer> ranges) {
        if (tokens.kind() == Kind.STRING || tokens.kind() == Kind.NAME) {
            do {
                names.accept(file.hasEdition() ? tokens.name() : tokens.string().toStringUtf8());
            } while (tokens.takes(","));
        } else {
            ranges(max, ranges);
        }
        tokens.expect(";");
    }

    private void ranges(int max, BiConsumer<Integer, Integer> ranges) {
        do {
            int first = tokens.int32();
            int last = first;
            if (tokens.takes("to")) {
                last = tokens.takes("max") ? max : tokens.int32();
            }
            ranges.accept(first, last);
        } while (tokens.takes(","));
    }

    private EnumDescriptorProto.Builder enumeration(String name, String outer) {
        String scope = Incompatibility.child(outer, name);
        EnumDescriptorProto.Builder type = EnumDescriptorProto.newBuilder().setName(name);
        block(() -> {
            if (tokens.takes("reserved")) {
                reserved(
                        type::addReservedName,
                        Integer.MAX_VALUE,
                        (first, last) ->
                                type.addReservedRangeBuilder().setStart(first).setEnd(last));
            } else if (!option(scope, type::getOptionsBuilder)) {
                EnumValueDescriptorProto.Builder value =
                        type.addValueBuilder().setName(tokens.name()).setNumber(number());
                settings(() -> options.parse(tokens, scope, value::getOptionsBuilder));
            }
        });
        if (isProto3() && type.getValueCount() > 0) {
            ProtoFiles.checkFirstValue(scope, type.getValue(0).getNumber());
        }
        return type;
    }

    private void service(String scope, ServiceDescriptorProto.Builder service) {
        block(() -> {
            if (!option(scope, service::getOptionsBuilder)) {
                tokens.expect("rpc");
                method(scope, service.addMethodBuilder().setName(tokens.name()));
            }
        });
    }

    private void method(String scope, MethodDescriptorProto.Builder method) {
        tokens.expect("(");
        method.setClientStreaming(tokens.takes("stream")).setInputType(tokens.qualifiedName());
        tokens.expect(")");
        tokens.expect("returns");
        tokens.expect("(");
        method.setServerStreaming(tokens.takes("stream")).setOutputType(tokens.qualifiedName());
        tokens.expect(")");
        if (!tokens.takes(";")) {
            block(() -> {
                if (!option(scope, method::getOptionsBuilder)) {
                    throw tokens.expected("an option");
                }
            });
        }
    }

    /** Parses an option's statement, if one comes next. */
    private boolean option(String scope, Supplier<Message.Builder> target) {
        if (!tokens.takes("option")) {
            return false;
        }
        options.parse(tokens, scope, target);
        tokens.expect(";");
        return true;
    }
}
