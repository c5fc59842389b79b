package io.lograft.server.grpc;

import io.lograft.base.EventLoop;
import io.lograft.broker.memory.StallTimer;
import io.lograft.client.grpc.GrpcLimits;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Shows each call of a connection its HTTP/2 frames, and checks the calls that hold memory. Owned by the connection's loop. */
@NullMarked
final class MeteredConnection extends Http2FrameListenerDecorator {
    private final ChannelHandlerContext context;
    private final Http2ConnectionHandler handler;
    private final EventLoop loop;
    private final Consumer<String> onCallEnded;
    private final IntObjectMap<MeteredCall<?, ?>> calls = new IntObjectHashMap<>();
    private final ResetLimiter throttler = new ResetLimiter();
    private boolean watching;

    private MeteredConnection(
            ChannelHandlerContext context,
            Http2ConnectionHandler handler,
            EventLoop loop,
            Consumer<String> onCallEnded) {
        super(handler.decoder().frameListener());
        this.context = context;
        this.handler = handler;
        this.loop = loop;
        this.onCallEnded = onCallEnded;
    }

    /** The channel's instance, which is installed in front of gRPC's frame listener on first use. */
    static MeteredConnection of(Channel channel, EventLoop loop, Consumer<String> onCallEnded) {
        ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
        Http2ConnectionHandler handler = (Http2ConnectionHandler) context.handler();
        if (handler.decoder().frameListener() instanceof MeteredConnection installed) {
            return installed;
        }
        MeteredConnection connection = new MeteredConnection(context, handler, loop, onCallEnded);
        handler.decoder().frameListener(connection);
        channel.pipeline().addBefore(context.name(), null, connection.throttler);
        // The streams' windows are the limit; the connection's window must not be a tighter one.
        new TransportStream(context, 0, loop).widenWindow(GrpcLimits.FLOW_CONTROL_WINDOW_BYTES);
        return connection;
    }

    /** The stream whose call is being started: with a direct executor, gRPC starts a call while it reads the headers. */
    TransportStream newestStream() {
        return new TransportStream(context, handler.connection().remote().lastStreamCreated(), loop);
    }

    /** The window that the peer has announced for each of its streams. */
    int peerWindowBytes() {
        return handler.encoder().flowController().initialWindowSize();
    }

    void add(int streamId, MeteredCall<?, ?> call) {
        calls.put(streamId, call);
    }

    void remove(int streamId) {
        calls.remove(streamId);
    }

    @Override
    public int onDataRead(ChannelHandlerContext ctx, int streamId, ByteBuf data, int padding, boolean endOfStream)
            throws Http2Exception {
        MeteredCall<?, ?> call = calls.get(streamId);
        if (call != null) {
            call.beforeData(data);
        }
        int processed = super.onDataRead(ctx, streamId, data, padding, endOfStream);
        if (call != null) {
            call.afterData();
        }
        return processed;
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext ctx, int streamId, int increment) throws Http2Exception {
        MeteredCall<?, ?> call = calls.get(streamId);
        if (call != null) {
            call.onWindowUpdate();
        }
        super.onWindowUpdateRead(ctx, streamId, increment);
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext ctx, int streamId, long errorCode) throws Http2Exception {
        throttler.onReset();
        super.onRstStreamRead(ctx, streamId, errorCode);
    }

    void onEnded(String method, String why) {
        onCallEnded.accept(method + " from " + context.channel().remoteAddress() + ": " + why);
        watch();
    }

    /** Checks the calls periodically, until none of them holds memory. */
    void watch() {
        if (!watching) {
            watching = true;
            loop.schedule(StallTimer.CHECK_INTERVAL_MS, this::check);
        }
    }

    private void check() {
        watching = false;
        for (MeteredCall<?, ?> call : List.copyOf(calls.values())) {
            if (call.checkProgress()) {
                watch();
            }
        }
    }
}
