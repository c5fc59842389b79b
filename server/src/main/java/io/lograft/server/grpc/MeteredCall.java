package io.lograft.server.grpc;

import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.lograft.base.ErrorCode;
import io.lograft.client.grpc.GrpcStatus;
import io.lograft.client.grpc.SerializedResponses;
import io.lograft.proto.Rpc;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * A call whose requests and responses are charged to the node's memory. The port may end it while a handler is using it; the
 * handler then sees it as cancelled. Owned by the connection's loop; only gRPC's health service sends from other threads.
 */
@NullMarked
final class MeteredCall<Q, P> extends SimpleForwardingServerCall<Q, P> implements SerializedResponses {
    /** A call that was ended and still holds memory after this many checks has a peer that does not read its socket. */
    private static final int LINGER_CHECKS = 4;

    private final MeteredConnection connection;
    private final TransportStream stream;
    private final CallPools pools;
    private final RequestFlow requests;
    private final ResponseFlow responses;
    private final DirectFrames frames;
    private final int messageBytesMax;
    private boolean inBand;
    private Runnable onFramesDrained = () -> {};

    /** Whether gRPC has sent a response, and thus the headers. */
    private boolean hasSent;

    /** Whether gRPC's queue holds a response, which a direct write would overtake. */
    private boolean grpcHasQueued;

    private volatile boolean closed;
    private volatile boolean ended;
    private int checksSinceEnd;

    MeteredCall(
            ServerCall<Q, P> call,
            MeteredConnection connection,
            TransportStream stream,
            CallPools pools,
            int messageBytesMax) {
        super(call);
        this.connection = connection;
        this.stream = stream;
        this.pools = pools;
        this.requests = new RequestFlow(stream, pools.requests(), messageBytesMax, this::read);
        this.messageBytesMax = messageBytesMax;
        this.responses = new ResponseFlow(stream, pools.responses());
        this.frames = new DirectFrames(
                stream.allocator(),
                stream::write,
                task -> stream.loop().execute(() -> stream.whenFlushed(task)),
                () -> onFramesDrained.run());
        // With this threshold gRPC's onReady means that the socket has taken everything.
        call.setOnReadyThreshold(1);
    }

    /** Starts the handler. {@code onGone} runs when the call holds no memory any more. */
    ServerCall.Listener<Q> start(ServerCallHandler<Q, P> handler, Metadata headers, Runnable onGone) {
        inBand = GrpcStatus.isInBand(headers);
        Events events = new Events(handler.startCall(this, headers), onGone);
        onFramesDrained = events::onReady;
        return events;
    }

    /** gRPC would refuse an oversized request with the status of throttling, which stubs retry. */
    private void read(long bytes) {
        if (bytes <= messageBytesMax || inBand) {
            delegate().request(1);
        } else {
            refuse(CountedMessages.refusal(
                    ErrorCode.REQUEST_TOO_LARGE,
                    "the request has " + bytes + " bytes, and message.bytes.max allows " + messageBytesMax
                            + "; send less at a time, or raise that option"));
        }
    }

    private void refuse(StatusRuntimeException why) {
        if (!closed && !ended) {
            ended = true;
            delegate().close(why.getStatus(), Objects.requireNonNullElseGet(why.getTrailers(), Metadata::new));
            connection.watch();
        }
    }

    void beforeData(ByteBuf frame) {
        requests.beforeData(frame);
    }

    void afterData() {
        if (!requests.afterData()) {
            end(
                    ErrorCode.THROTTLED,
                    "too many requests wait for memory (unfinished.bytes.max="
                            + pools.requests().messages().limitBytes()
                            + "); retry later, or give the node more memory");
        }
        if (requests.holdsMemory()) {
            connection.watch();
        }
    }

    void onWindowUpdate() {
        responses.onWindowUpdate();
    }

    /** Ends the call if it has stalled with memory that others need. Returns whether it must be checked again. */
    boolean checkProgress() {
        if (ended) {
            if (++checksSinceEnd == LINGER_CHECKS) {
                stream.closeConnection();
            }
        } else if (requests.checkStalled(!responses.isReady())) {
            end(
                    ErrorCode.THROTTLED,
                    "the request stalled while others waited for its memory (unfinished.bytes.max="
                            + pools.requests().messages().limitBytes() + "); send it again");
        } else if (pools.fromClient() && responses.checkStalled()) {
            abort(
                    "the client stopped reading while others waited for memory (response.bytes.max); it can reconnect and resume");
        }
        return ended || requests.holdsMemory() || responses.holdsMemory();
    }

    private void end(ErrorCode code, String why) {
        if (closed || responses.holdsMemory()) {
            // The status would wait behind the queued responses.
            abort(why);
        } else if (markEnded(why)) {
            delegate().close(GrpcStatus.toStatus(code, why), GrpcStatus.trailers(code));
        }
    }

    private void abort(String why) {
        if (markEnded(why)) {
            stream.loop().execute(() -> {
                stream.reset();
                if (!closed) {
                    // gRPC learns of the reset from a write that fails.
                    delegate().close(Status.RESOURCE_EXHAUSTED, new Metadata());
                }
            });
        }
    }

    private boolean is(String method) {
        return getMethodDescriptor().getFullMethodName().equals(method);
    }

    private boolean markEnded(String why) {
        if (ended) {
            return false;
        }
        ended = true;
        connection.onEnded(getMethodDescriptor().getFullMethodName(), why);
        return true;
    }

    @Override
    public void request(int count) {
        stream.loop().run(() -> {
            requests.request(count);
            if (requests.holdsMemory()) {
                connection.watch();
            }
        });
    }

    @Override
    public void sendHeaders(Metadata headers) {
        if (!ended) {
            delegate().sendHeaders(headers);
        }
    }

    @Override
    public void sendMessage(P message) {
        if (ended) {
            return;
        }
        if (stream.loop().inLoop() && message instanceof MessageLite sized) {
            if (!charge(sized.getSerializedSize())) {
                return;
            }
            hasSent = true;
            grpcHasQueued = true;
        }
        delegate().sendMessage(message);
    }

    @Override
    public Attributes getAttributes() {
        Attributes attributes = super.getAttributes();
        return is(Rpc.FETCH.name()) ? attributes.toBuilder().set(KEY, this).build() : attributes;
    }

    @Override
    public boolean takesSerialized() {
        return hasSent && !grpcHasQueued;
    }

    @Override
    public void sendSerialized(List<ByteBuffer> parts) {
        if (!ended
                && !closed
                && charge(parts.stream().mapToInt(ByteBuffer::remaining).sum())) {
            frames.write(parts);
        }
    }

    @Override
    public void afterSent(Runnable task) {
        frames.afterSent(task);
    }

    /** Returns whether the response may be queued; if not, the call has ended. */
    private boolean charge(int bytes) {
        if (pools.fromClient() && !responses.admits(bytes)) {
            // The request may have changed something, so the client must not take it for refused.
            end(
                    is(Rpc.FETCH.name()) || is(Rpc.SUBSCRIBE.name()) ? ErrorCode.THROTTLED : ErrorCode.UNKNOWN_OUTCOME,
                    "the response was dropped: unread responses take "
                            + pools.responses().usedBytes()
                            + " bytes, more than response.bytes.max allows; retry later");
            return false;
        }
        responses.onQueued(bytes);
        connection.watch();
        return true;
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (!ended) {
            closed = true;
            delegate().close(status, trailers);
        }
    }

    @Override
    public void setOnReadyThreshold(int bytes) {
        // ResponseFlow decides readiness.
    }

    @Override
    public boolean isReady() {
        return !ended && !closed && responses.isReady();
    }

    @Override
    public boolean isCancelled() {
        return ended || delegate().isCancelled();
    }

    private final class Events extends SimpleForwardingServerCallListener<Q> {
        private final Runnable onGone;
        private boolean started;

        Events(ServerCall.Listener<Q> handler, Runnable onGone) {
            super(handler);
            this.onGone = onGone;
        }

        @Override
        public void onMessage(Q message) {
            requests.onDelivered(message);
            if (message instanceof StatusRuntimeException refusal) {
                refuse(refusal);
            } else if (!ended) {
                super.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (!ended) {
                super.onHalfClose();
            }
            // The gateway charges these itself. Other unary requests stay charged until they are answered.
            if (is(Rpc.PUBLISH.name())) {
                requests.onHandled();
            }
        }

        @Override
        public void onReady() {
            boolean wasReady = started && responses.isReady();
            started = true;
            grpcHasQueued &= !MeteredCall.this.delegate().isReady();
            if (!grpcHasQueued && frames.isDrained()) {
                responses.onDrained();
            }
            if (!wasReady && isReady()) {
                super.onReady();
            }
        }

        @Override
        public void onComplete() {
            onClosed();
            responses.onDrained();
            onGone.run();
            super.onComplete();
        }

        @Override
        public void onCancel() {
            onClosed();
            super.onCancel();
            // Frames that flow control has already released stay queued for the socket.
            stream.loop()
                    .execute(() -> stream.whenFlushed(() -> {
                        responses.onDrained();
                        onGone.run();
                    }));
        }

        private void onClosed() {
            closed = true;
            requests.close();
        }
    }
}
