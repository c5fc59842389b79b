package io.lograft.server.grpc;

import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.lograft.base.ErrorCode;
import io.lograft.broker.login.Login;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.client.grpc.Peers;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A call whose handler starts only after the login, and sees it as cancelled when the login ends. No message is read before the
 * handler asks for one. Owned by the connection's loop.
 */
@NullMarked
final class LoginCall<Q, P> extends SimpleForwardingServerCall<Q, P> {
    private Attributes attributes;
    private ServerCall.@Nullable Listener<Q> handler;
    private Runnable onOver = () -> {};
    private int earlyDemand;
    private boolean halfClosed;
    private boolean closed;
    private boolean over;

    LoginCall(ServerCall<Q, P> call) {
        super(call);
        this.attributes = call.getAttributes();
    }

    /** Returns whether the call is still open afterwards. */
    boolean start(Login login, Metadata headers, ServerCallHandler<Q, P> next) {
        if (over) {
            return false;
        }
        attributes = attributes.toBuilder()
                .set(Peers.USER, login.user())
                .set(Peers.USER_SUBJECT, login.subject())
                .build();
        ServerCall.Listener<Q> started = next.startCall(this, headers);
        handler = started;
        if (halfClosed) {
            started.onHalfClose();
        } else if (earlyDemand > 0) {
            super.request(earlyDemand);
        }
        return !over;
    }

    void whenOver(Runnable task) {
        onOver = task;
    }

    /** Ends the call with the gRPC status of {@code status}, and {@code code} in the trailer. */
    void end(ErrorCode status, ErrorCode code, String why) {
        // A unary call that is executing gets its answer, so that this status always means that nothing was done.
        if (over
                || (handler != null
                        && halfClosed
                        && getMethodDescriptor().getType() == MethodDescriptor.MethodType.UNARY)) {
            return;
        }
        if (!closed && !isCancelled()) {
            close(GrpcStatus.toStatus(status, why), GrpcStatus.trailers(code));
        }
        // The handler must let go now: the status may wait for ever behind responses that the client does not read.
        finish(ServerCall.Listener::onCancel);
    }

    private void finish(Consumer<ServerCall.Listener<Q>> event) {
        if (!over) {
            over = true;
            onOver.run();
            if (handler != null) {
                event.accept(handler);
            }
        }
    }

    @Override
    public Attributes getAttributes() {
        return attributes;
    }

    /** A request that has already arrived would be delivered at once, before the handler has returned its listener. */
    @Override
    public void request(int count) {
        if (handler == null) {
            earlyDemand += count;
        } else {
            super.request(count);
        }
    }

    @Override
    public void sendHeaders(Metadata headers) {
        if (!over) {
            super.sendHeaders(headers);
        }
    }

    @Override
    public void sendMessage(P message) {
        if (!over) {
            super.sendMessage(message);
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (!over) {
            closed = true;
            super.close(status, trailers);
        }
    }

    @Override
    public boolean isCancelled() {
        return over || super.isCancelled();
    }

    ServerCall.Listener<Q> listener() {
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(Q message) {
                if (handler != null && !over) {
                    handler.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                halfClosed = true;
                if (handler != null && !over) {
                    handler.onHalfClose();
                }
            }

            @Override
            public void onReady() {
                if (handler != null && !over) {
                    handler.onReady();
                }
            }

            @Override
            public void onCancel() {
                finish(ServerCall.Listener::onCancel);
            }

            @Override
            public void onComplete() {
                finish(ServerCall.Listener::onComplete);
            }
        };
    }
}
