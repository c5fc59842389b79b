package io.lograft.compat.security;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.lograft.base.CallType;
import io.lograft.base.StreamType;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.security.ClientSecurity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Calls any method of the public gRPC API with messages in protobuf's text format. */
final class GrpcProbe implements AutoCloseable {
    private static final String PACKAGE = "lograft.v1.";
    private static final String END = "status ";

    private final ManagedChannel channel;

    GrpcProbe(String server, ClientSecurity security) {
        channel = Grpc.newChannelBuilder(
                        server,
                        TlsChannelCredentials.newBuilder()
                                .keyManager(security.tls().keyManager())
                                .trustManager(security.tls().trustManager())
                                .build())
                .build();
    }

    /** As {@code Service/Method}. {@code RpcTest} checks that the table has every method of every service. */
    static Set<String> methods() throws IllegalAccessException {
        Set<String> names = new TreeSet<>();
        for (Field field : Rpc.class.getFields()) {
            Object row = field.get(null);
            String name = row instanceof CallType<?, ?> call ? call.name() : ((StreamType<?, ?>) row).name();
            if (name.startsWith(PACKAGE)) {
                names.add(name.substring(PACKAGE.length()));
            }
        }
        return names;
    }

    /** Starts a call with one request. A stream stays open until the call is closed. */
    Call start(String method, String request) throws ReflectiveOperationException, IOException {
        String[] name = method.split("/", -1);
        Message prototype = (Message) Class.forName("io.lograft.proto.v1." + name[1] + "Request")
                .getMethod("getDefaultInstance")
                .invoke(null);
        // Some requests of AdminService are declared in other files.
        Descriptors.Descriptor neighbour =
                name[0].equals("AdminService") ? CreateTopicRequest.getDescriptor() : prototype.getDescriptorForType();
        Descriptors.MethodDescriptor described =
                neighbour.getFile().findServiceByName(name[0]).findMethodByName(name[1]);
        Message.Builder message = prototype.newBuilderForType();
        TextFormat.merge(request, message);
        Call call = new Call(channel.newCall(
                MethodDescriptor.newBuilder(new Codec(described.getInputType()), new Codec(described.getOutputType()))
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .setFullMethodName(PACKAGE + method)
                        .build(),
                CallOptions.DEFAULT));
        call.call.start(call, new Metadata());
        call.call.request(Integer.MAX_VALUE);
        call.call.sendMessage(message.build());
        if (!described.isClientStreaming()) {
            call.call.halfClose();
        }
        return call;
    }

    static boolean isDenial(String answer) {
        return answer.contains("NOT_ALLOWED")
                || answer.contains("PERMISSION_DENIED")
                || answer.contains("denied_topics");
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    /** The responses of a call as text, and then its status. */
    static final class Call extends ClientCall.Listener<Message> implements AutoCloseable {
        private final ClientCall<Message, Message> call;
        private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

        private Call(ClientCall<Message, Message> call) {
            this.call = call;
        }

        /** The next answer that is wanted, or the status. */
        String next(Predicate<String> wanted) throws InterruptedException {
            while (true) {
                String answer = answers.poll(30, TimeUnit.SECONDS);
                assertNotNull(answer, "no answer");
                if (answer.startsWith(END) || wanted.test(answer)) {
                    return answer;
                }
            }
        }

        @Override
        public void onMessage(Message message) {
            answers.add(TextFormat.printer().emittingSingleLine(true).printToString(message));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            answers.add(END + status.getCode() + " " + status.getDescription());
        }

        @Override
        public void close() {
            call.cancel("done", null);
        }
    }

    private record Codec(Descriptors.Descriptor type) implements MethodDescriptor.Marshaller<Message> {
        @Override
        public InputStream stream(Message message) {
            return new ByteArrayInputStream(message.toByteArray());
        }

        @Override
        public Message parse(InputStream bytes) {
            try {
                return DynamicMessage.parseFrom(type, bytes);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
        }
    }
}
