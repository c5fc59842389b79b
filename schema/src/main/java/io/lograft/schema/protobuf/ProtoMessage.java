package io.lograft.schema.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import com.google.protobuf.util.JsonFormat;
import io.lograft.base.text.Values;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.Limits;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.RecordText;
import io.lograft.schema.model.RecordType;
import io.lograft.schema.model.Steps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The records of one message type. Their JSON is Protobuf's own mapping, with the fields' declared names. */
public final class ProtoMessage implements RecordType {
    private final Descriptor descriptor;
    private final Map<Descriptor, List<FieldDescriptor>> requiredFields = new ConcurrentHashMap<>();

    private volatile @Nullable DataType dataType;
    private volatile JsonFormat.@Nullable TypeRegistry types;

    public ProtoMessage(Descriptor descriptor) {
        this.descriptor = descriptor;
    }

    public Descriptor descriptor() {
        return descriptor;
    }

    @Override
    public String name() {
        return descriptor.getFullName();
    }

    @Override
    public List<Integer> indexes() {
        return indexes(descriptor);
    }

    public static List<Integer> indexes(Descriptor descriptor) {
        Deque<Integer> path = new ArrayDeque<>();
        for (Descriptor type = descriptor; type != null; type = type.getContainingType()) {
            path.push(type.getIndex());
        }
        return List.copyOf(path);
    }

    @Override
    public void validate(ByteBuffer payload, Runnable checkpoint) {
        try {
            validate(descriptor, input(payload), 0, 0);
        } catch (IOException malformed) {
            throw malformed(malformed);
        }
    }

    private static CodedInputStream input(ByteBuffer payload) {
        return CodedInputStream.newInstance(
                payload.array(), payload.arrayOffset() + payload.position(), payload.remaining());
    }

    /** Protobuf's parsers keep what does not fit as unknown fields, so they accept most records of another type. */
    private void validate(Descriptor type, CodedInputStream in, int endTag, int depth) throws IOException {
        BitSet required = new BitSet(0);
        for (int tag = in.readTag(); tag != endTag; tag = in.readTag()) {
            if (tag == 0) {
                throw new RecordMismatch("the group does not end");
            }
            int number = WireFormat.getTagFieldNumber(tag);
            FieldDescriptor field = type.findFieldByNumber(number);
            if (field != null) {
                try {
                    validate(field, tag, in, depth);
                } catch (RecordMismatch mismatch) {
                    throw mismatch.in(field.getName());
                } catch (IOException malformed) {
                    throw malformed(malformed).in(field.getName());
                }
                required.set(field.getIndex(), field.isRequired());
            } else if (!type.isExtensionNumber(number) || !in.skipField(tag)) {
                throw new RecordMismatch(Values.shown(type.getFullName()) + " has no field with the number " + number);
            }
        }
        for (FieldDescriptor field : requiredFields.computeIfAbsent(
                type,
                all -> all.getFields().stream()
                        .filter(FieldDescriptor::isRequired)
                        .toList())) {
            if (!required.get(field.getIndex())) {
                throw new RecordMismatch("it is required, but missing").in(field.getName());
            }
        }
    }

    private void validate(FieldDescriptor field, int tag, CodedInputStream in, int depth) throws IOException {
        int expected = field.getLiteType().getWireType();
        int actual = WireFormat.getTagWireType(tag);
        if (field.isPackable() && actual == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
            int outer = in.pushLimit(in.readRawVarint32());
            while (!in.isAtEnd()) {
                in.skipField(tag - actual + expected);
            }
            in.popLimit(outer);
        } else if (actual != expected) {
            throw new RecordMismatch("expected " + ProtoPrinter.type(field) + ", but got the wire type " + actual);
        } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
            int outer = in.pushLimit(in.readRawVarint32());
            validate(field.getMessageType(), in, 0, Steps.deeper(depth));
            in.popLimit(outer);
        } else if (field.getType() == FieldDescriptor.Type.GROUP) {
            validate(field.getMessageType(), in, tag - actual + WireFormat.WIRETYPE_END_GROUP, Steps.deeper(depth));
        } else if (field.getType() == FieldDescriptor.Type.STRING) {
            in.readStringRequireUtf8();
        } else {
            in.skipField(tag);
        }
    }

    private static RecordMismatch malformed(Exception cause) {
        return new RecordMismatch(Limits.detail(cause.getMessage()));
    }

    @Override
    public String toJson(ByteBuffer payload) {
        try {
            Message message = DynamicMessage.parseFrom(descriptor, input(payload));
            try {
                return print(message, types(), payload.remaining());
            } catch (InvalidProtocolBufferException unknownType) {
                OpaqueAny opaque = new OpaqueAny(types());
                Message wrapped = opaque.wrap(message);
                return print(
                        wrapped,
                        JsonFormat.TypeRegistry.newBuilder()
                                .add(descriptor)
                                .add(opaque.types())
                                .build(),
                        payload.remaining());
            }
        } catch (IOException | IllegalArgumentException malformed) {
            validate(payload);
            throw malformed(malformed);
        }
    }

    private static String print(Message message, JsonFormat.TypeRegistry types, int bytes) throws IOException {
        RecordText line = new RecordText(bytes);
        JsonFormat.printer()
                .usingTypeRegistry(types)
                .preservingProtoFieldNames()
                .alwaysPrintFieldsWithNoPresence()
                .omittingInsignificantWhitespace()
                .appendTo(message, line);
        return line.toString();
    }

    private JsonFormat.TypeRegistry types() {
        JsonFormat.TypeRegistry known = types;
        if (known == null) {
            known = JsonFormat.TypeRegistry.newBuilder().add(descriptor).build();
            types = known;
        }
        return known;
    }

    @Override
    public byte[] fromJson(String json) {
        JsonNode tree = JsonText.record(json);
        try {
            byte[] bytes = parse(descriptor, tree).toByteArray();
            validate(ByteBuffer.wrap(bytes));
            return bytes;
        } catch (InvalidProtocolBufferException mismatch) {
            throw located(descriptor, tree, mismatch);
        }
    }

    private DynamicMessage parse(Descriptor type, JsonNode tree) throws InvalidProtocolBufferException {
        DynamicMessage.Builder message = DynamicMessage.newBuilder(type);
        JsonFormat.parser().usingTypeRegistry(types()).merge(tree.toString(), message);
        return message.buildPartial();
    }

    /** The parser does not name the field, so each is tried alone. */
    private RecordMismatch located(Descriptor type, JsonNode tree, InvalidProtocolBufferException whole) {
        if (type.getFile().getPackage().equals("google.protobuf")) {
            return malformed(whole);
        }
        for (Map.Entry<String, JsonNode> entry : tree.properties()) {
            try {
                parse(type, JsonText.MAPPER.createObjectNode().set(entry.getKey(), entry.getValue()));
            } catch (InvalidProtocolBufferException mismatch) {
                return type.getFields().stream()
                        .filter(field -> entry.getKey().equals(field.getName())
                                || entry.getKey().equals(field.getJsonName()))
                        .filter(field -> field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isMapField())
                        .findFirst()
                        .map(field -> locatedBelow(field, entry.getValue(), mismatch))
                        .orElseGet(() -> malformed(mismatch))
                        .in(entry.getKey());
            }
        }
        return malformed(whole);
    }

    private RecordMismatch locatedBelow(FieldDescriptor field, JsonNode value, InvalidProtocolBufferException whole) {
        if (!field.isRepeated()) {
            return located(field.getMessageType(), value, whole);
        }
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            try {
                parse(field.getMessageType(), value.get(i));
            } catch (InvalidProtocolBufferException mismatch) {
                return located(field.getMessageType(), value.get(i), mismatch).in(i);
            }
        }
        return malformed(whole);
    }

    @Override
    public DataType dataType() {
        DataType known = dataType;
        if (known == null) {
            known = ProtoTypes.of(descriptor);
            dataType = known;
        }
        return known;
    }
}
