package io.lograft.server.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.StatusRuntimeException;
import io.lograft.base.ErrorCode;
import io.lograft.client.grpc.GrpcStatus;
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

    /**
     * As {@link #of}, but a refusal takes the place of its request, for {@link MeteredCall} to send. gRPC would answer a parser's
     * exception with the status UNKNOWN.
     */
    @SuppressWarnings("unchecked") // Only requests of its own type reach the handler.
    static <Q, P> ServerMethodDefinition<Object, P> serve(
            MethodDescriptor<Q, P> method, ServerCallHandler<Q, P> handler) {
        MethodDescriptor<Q, P> counted = of(method);
        MethodDescriptor.Marshaller<Object> requests = new MethodDescriptor.Marshaller<>() {
            @Override
            public InputStream stream(Object request) {
                return counted.streamRequest((Q) request);
            }

            @Override
            public Object parse(InputStream received) {
                try {
                    return counted.parseRequest(received);
                } catch (StatusRuntimeException refusal) {
                    return refusal;
                }
            }
        };
        return ServerMethodDefinition.create(
                method.toBuilder(requests, method.getResponseMarshaller()).build(),
                (ServerCallHandler<Object, P>) handler);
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
            bytes = received.markSupported() ? received : inflate(received);
            bytes.mark(bytes.available());
            Scan scan = new Scan();
            scan.count(CodedInputStream.newInstance(bytes), type);
            bytes.reset();
            if (scan.hasUnknown) {
                return javaType.cast(DiscardUnknownFieldsParser.wrap(prototype.getParserForType())
                        .parseFrom(bytes));
            }
        } catch (IOException garbage) {
            throw refusal(
                    ErrorCode.INVALID_REQUEST,
                    "the request is not a " + type.getFullName() + ": " + garbage.getMessage());
        }
        return parser.parse(bytes);
    }

    /** gRPC stops at the port's limit. */
    private static InputStream inflate(InputStream received) throws IOException {
        try {
            return new ByteArrayInputStream(received.readAllBytes());
        } catch (StatusRuntimeException oversized) {
            throw refusal(
                    ErrorCode.REQUEST_TOO_LARGE,
                    oversized.getStatus().getDescription()
                            + "; send less at a time, or raise the node's option message.bytes.max");
        }
    }

    static StatusRuntimeException refusal(ErrorCode code, String why) {
        return GrpcStatus.toStatus(code, why).asRuntimeException(GrpcStatus.trailers(code));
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
                    throw refusal(
                            ErrorCode.REQUEST_TOO_LARGE,
                            "the request has more than " + ELEMENTS_MAX
                                    + " messages within it (records, headers); send it in several");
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
