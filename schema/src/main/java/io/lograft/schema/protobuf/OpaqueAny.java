package io.lograft.schema.protobuf;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.lograft.base.text.Values;
import io.lograft.schema.model.RecordMismatch;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lets Protobuf's printer show an {@code Any} whose type the schema does not import: as its URL, and its bytes in the field {@code value}. */
final class OpaqueAny {
    private static final int TYPES_MAX = 100;

    private final JsonFormat.TypeRegistry known;
    private final Map<String, Descriptor> standIns = new HashMap<>();

    OpaqueAny(JsonFormat.TypeRegistry known) {
        this.known = known;
    }

    /** Those that {@link #wrap} has made up. */
    Collection<Descriptor> types() {
        return standIns.values();
    }

    Message wrap(Message message) {
        Descriptor type = message.getDescriptorForType();
        Message.Builder copy = message.toBuilder();
        if (type.getFullName().equals("google.protobuf.Any")
                && message.getField(type.findFieldByNumber(1)) instanceof String url
                && message.getField(type.findFieldByNumber(2)) instanceof ByteString bytes) {
            String name = url.substring(url.lastIndexOf('/') + 1);
            if (known.find(name) == null && !url.isEmpty() && standIns.size() < TYPES_MAX) {
                standIns.computeIfAbsent(name, OpaqueAny::standIn);
                copy.setField(type.findFieldByNumber(2), BytesValue.of(bytes).toByteString());
            }
            return copy.buildPartial();
        }
        message.getAllFields().forEach((field, value) -> {
            if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                copy.setField(
                        field,
                        value instanceof List<?> list
                                ? list.stream()
                                        .map(element -> wrap((Message) element))
                                        .toList()
                                : wrap((Message) value));
            }
        });
        return copy.buildPartial();
    }

    private static Descriptor standIn(String name) {
        int dot = name.lastIndexOf('.');
        FileDescriptorProto file = FileDescriptorProto.newBuilder()
                .setName(name)
                .setPackage(name.substring(0, Math.max(0, dot)))
                .addMessageType(BytesValue.getDescriptor().toProto().toBuilder().setName(name.substring(dot + 1)))
                .build();
        try {
            return FileDescriptor.buildFrom(file, new FileDescriptor[0])
                    .getMessageTypes()
                    .get(0);
        } catch (DescriptorValidationException invalid) {
            throw new RecordMismatch("an Any has the invalid type " + Values.shown(name));
        }
    }
}
