package io.lograft.server.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Looks over each request's bytes before they are parsed. A message within one is two bytes on the wire and some hundred
 * in memory, so that a limit on bytes alone would let a small request take a node's whole heap. Unknown fields are
 * dropped, because a handler may keep a part of a request after its memory is released. Thread-safe.
 */
final class CountedMessages<Q> implements MethodDescriptor.Marshaller<Q> {
    /** Messages and repeated strings within a request, and fields that are not known: ten thousand records with some two dozen headers each. */
    static final int ELEMENTS_MAX = 250_000;

    private final MethodDescriptor.Marshaller<Q> parser;
    private final Class<Q> javaType;
    private final Message prototype;

    private CountedMessages(MethodDescriptor.PrototypeMarshaller<Q> parser, Message prototype) {
        this.parser = parser;
        this.javaType = parser.getMessageClass();
        this.prototype = prototype;
    }

    /** The method, with requests that are looked over, if they are protobuf's. */
    static <Q, P> MethodDescriptor<Q, P> of(MethodDescriptor<Q, P> method) {
        if (method.getRequestMarshaller() instanceof MethodDescriptor.PrototypeMarshaller<Q> marshaller
                && marshaller.getMessagePrototype() instanceof Message prototype) {
            CountedMessages<Q> counted = new CountedMessages<>(marshaller, prototype);
            return method.toBuilder(counted, method.getResponseMarshaller()).build();
        }
        return method;
    }

    @Override
    public InputStream stream(Q value) {
        return parser.stream(value);
    }

    @Override
    public Q parse(InputStream received) {
        Descriptor type = prototype.getDescriptorForType();
        InputStream bytes;
        try {
            bytes = received.markSupported() ? received : new ByteArrayInputStream(received.readAllBytes());
            bytes.mark(bytes.available());
            Scan scan = new Scan();
            scan.count(CodedInputStream.newInstance(bytes), type);
            bytes.reset();
            if (scan.hasUnknown) {
                return javaType.cast(DiscardUnknownFieldsParser.wrap(prototype.getParserForType())
                        .parseFrom(bytes));
            }
        } catch (IOException garbage) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("the request is not a " + type.getFullName() + ": " + garbage.getMessage())
                    .withCause(garbage)
                    .asRuntimeException();
        }
        return parser.parse(bytes);
    }

    /** One pass over one request. */
    private static final class Scan {
        private int elements;
        private boolean hasUnknown;

        void count(CodedInputStream in, Descriptor type) throws IOException {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
                boolean known = field != null && fits(field, WireFormat.getTagWireType(tag));
                boolean message = known && field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
                hasUnknown |= !known;
                if ((message || !known || (field.isRepeated() && !field.isPackable())) && ++elements > ELEMENTS_MAX) {
                    throw Status.RESOURCE_EXHAUSTED
                            .withDescription("the request has more than " + ELEMENTS_MAX
                                    + " messages within it (records, headers); send it in several")
                            .asRuntimeException();
                }
                if (message) {
                    int outer = in.pushLimit(in.readRawVarint32());
                    count(in, field.getMessageType());
                    in.checkLastTagWas(0);
                    in.popLimit(outer);
                } else {
                    in.skipField(tag);
                }
            }
        }

        /** Protobuf keeps a field of another wire type as an unknown one. */
        private static boolean fits(FieldDescriptor field, int wireType) {
            return wireType == field.getLiteType().getWireType()
                    || (wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED && field.isPackable());
        }
    }
}
