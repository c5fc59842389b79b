package io.lograft.server.grpc;

import com.google.protobuf.MessageLite;
import io.grpc.Codec;
import io.grpc.Compressor;
import io.grpc.CompressorRegistry;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.NullMarked;

/** Compresses the responses of a caller that compresses its requests. This runs on a data loop, so it must be quick. Thread-safe. */
@NullMarked
final class GzipResponses implements ServerInterceptor, Compressor {
    private static final String GZIP = "gzip";
    private static final Metadata.Key<String> ENCODING =
            Metadata.Key.of("grpc-encoding", Metadata.ASCII_STRING_MARSHALLER);
    private static final int BYTES_MIN = 512;
    private static final int BYTES_MAX = 1 << 20;
    private static final int BUFFER_BYTES = 8 << 10;

    CompressorRegistry registry() {
        CompressorRegistry registry = CompressorRegistry.newEmptyInstance();
        registry.register(Codec.Identity.NONE);
        registry.register(this);
        return registry;
    }

    @Override
    public String getMessageEncoding() {
        return GZIP;
    }

    @Override
    public OutputStream compress(OutputStream target) throws IOException {
        return new GZIPOutputStream(target, BUFFER_BYTES) {
            {
                def.setLevel(Deflater.BEST_SPEED);
            }
        };
    }

    @Override
    public <Q, P> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, P> call, Metadata headers, ServerCallHandler<Q, P> next) {
        if (!GZIP.equals(headers.get(ENCODING))) {
            return next.startCall(call, headers);
        }
        call.setCompression(GZIP);
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void sendMessage(P response) {
                        int bytes = response instanceof MessageLite sized ? sized.getSerializedSize() : 0;
                        setMessageCompression(bytes >= BYTES_MIN && bytes <= BYTES_MAX);
                        super.sendMessage(response);
                    }
                },
                headers);
    }
}
