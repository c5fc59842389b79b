package io.lograft.schema.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.lograft.base.text.Values;
import io.lograft.schema.model.Incompatibility;
import io.lograft.schema.model.Steps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for changing messages, from Protobuf's language guide. */
final class ProtoEvolution {
    /** A reader accepts any type of its own group. */
    private static final List<Set<FieldDescriptor.Type>> INTERCHANGEABLE = List.of(
            Set.of(
                    FieldDescriptor.Type.INT32,
                    FieldDescriptor.Type.UINT32,
                    FieldDescriptor.Type.INT64,
                    FieldDescriptor.Type.UINT64,
                    FieldDescriptor.Type.BOOL,
                    FieldDescriptor.Type.ENUM),
            Set.of(FieldDescriptor.Type.SINT32, FieldDescriptor.Type.SINT64),
            Set.of(FieldDescriptor.Type.FIXED32, FieldDescriptor.Type.SFIXED32),
            Set.of(FieldDescriptor.Type.FIXED64, FieldDescriptor.Type.SFIXED64));

    private final List<Incompatibility> problems = new ArrayList<>();
    private final Set<List<Descriptor>> compared = new HashSet<>();
    private final Deque<List<Descriptor>> open = new ArrayDeque<>();

    private ProtoEvolution() {}

    static List<Incompatibility> problems(FileDescriptor reader, FileDescriptor writer, Steps steps) {
        if (!reader.getPackage().equals(writer.getPackage())) {
            return List.of(new Incompatibility(
                    "",
                    "PACKAGE_CHANGED",
                    "the reader's package is " + Values.shown(reader.getPackage()) + ", and the writer's "
                            + Values.shown(writer.getPackage())));
        }
        ProtoEvolution evolution = new ProtoEvolution();
        Map<String, Descriptor> known = ProtobufSchema.messages(reader.getMessageTypes())
                .collect(Collectors.toMap(Descriptor::getFullName, message -> message));
        ProtobufSchema.messages(writer.getMessageTypes()).forEach(written -> {
            Descriptor read = known.get(written.getFullName());
            if (read == null) {
                evolution.add(
                        "", "MESSAGE_REMOVED", "the reader lacks the message " + Values.shown(written.getFullName()));
            } else {
                evolution.open.add(List.of(read, written));
            }
        });
        while (!evolution.open.isEmpty()) {
            List<Descriptor> pair = evolution.open.poll();
            if (evolution.compared.add(pair)) {
                steps.takeSmall(1L
                        + pair.get(0).getFields().size()
                        + pair.get(1).getFields().size());
                evolution.compare(pair.get(0), pair.get(1));
            }
        }
        return evolution.problems;
    }

    private void compare(Descriptor reader, Descriptor writer) {
        for (FieldDescriptor read : reader.getFields()) {
            FieldDescriptor written = writer.findFieldByNumber(read.getNumber());
            FieldDescriptor named = writer.findFieldByName(read.getName());
            if (named != null && named.getNumber() != read.getNumber()) {
                add(
                        read.getFullName(),
                        "FIELD_NUMBER_CHANGED",
                        "the reader has it as number " + read.getNumber() + ", and the writer as " + named.getNumber());
            } else if (read.isRequired() && (written == null || !written.isRequired())) {
                add(read.getFullName(), "REQUIRED_FIELD_ADDED", "the reader requires it, and the writer does not");
            } else if (written != null) {
                compare(read, written);
            }
        }
        Set<String> oneofs =
                reader.getRealOneofs().stream().map(OneofDescriptor::getName).collect(Collectors.toSet());
        for (FieldDescriptor written : writer.getFields()) {
            OneofDescriptor oneof = written.getRealContainingOneof();
            if (reader.findFieldByNumber(written.getNumber()) != null) {
                continue;
            }
            if (written.isRequired()) {
                add(written.getFullName(), "REQUIRED_FIELD_REMOVED", "the writer requires it, and the reader lacks it");
            } else if (oneof != null && oneofs.contains(oneof.getName())) {
                add(
                        written.getFullName(),
                        "ONEOF_FIELD_REMOVED",
                        "the reader lacks it, and would take its oneof for unset");
            }
        }
        reader.getRealOneofs().forEach(oneof -> compare(oneof, writer));
    }

    /** A oneof keeps only the last of its fields, so the writer must not be able to set two of them. */
    private void compare(OneofDescriptor oneof, Descriptor writer) {
        long independent = oneof.getFields().stream()
                .flatMap(field -> Stream.ofNullable(writer.findFieldByNumber(field.getNumber())))
                .map(field -> field.getContainingOneof() == null
                        ? field.getName()
                        : field.getContainingOneof().getName())
                .distinct()
                .count();
        if (independent > 1) {
            add(
                    oneof.getFullName(),
                    "MULTIPLE_FIELDS_MOVED_TO_ONEOF",
                    "the writer can set several fields of the reader's oneof");
        }
    }

    private void compare(FieldDescriptor read, FieldDescriptor written) {
        String path = read.getFullName();
        if (!reads(read, written)) {
            add(
                    path,
                    read.toProto().hasTypeName() && written.toProto().hasTypeName()
                            ? "FIELD_NAMED_TYPE_CHANGED"
                            : "FIELD_KIND_CHANGED",
                    "the reader's " + ProtoPrinter.type(read) + " cannot read the writer's "
                            + ProtoPrinter.type(written));
        } else if (written.isPackable() && !read.isRepeated()) {
            add(path, "FIELD_NUMERIC_LABEL_CHANGED", "a single number cannot read the writer's repeated one");
        } else if (read.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            open.add(List.of(read.getMessageType(), written.getMessageType()));
        }
    }

    private static boolean reads(FieldDescriptor read, FieldDescriptor written) {
        if (read.getJavaType() == FieldDescriptor.JavaType.MESSAGE && written.getType() == read.getType()) {
            return read.isMapField()
                    || written.isMapField()
                    || ProtoPrinter.type(read).equals(ProtoPrinter.type(written));
        }
        // A string cannot read bytes, which need not be UTF-8.
        return read.getType() == written.getType()
                || (read.getType() == FieldDescriptor.Type.BYTES && written.getType() == FieldDescriptor.Type.STRING)
                || INTERCHANGEABLE.stream()
                        .anyMatch(group -> group.contains(read.getType()) && group.contains(written.getType()));
    }

    private void add(String path, String rule, String detail) {
        if (problems.size() < Incompatibility.REPORTED_MAX) {
            problems.add(new Incompatibility(path, rule, detail));
        }
    }
}
