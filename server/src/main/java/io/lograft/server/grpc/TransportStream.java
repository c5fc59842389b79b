package io.lograft.server.grpc;

import io.lograft.base.EventLoop;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.concurrent.PromiseCombiner;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The HTTP/2 stream under a gRPC call, for the flow control that gRPC does not expose. Owned by the connection's loop. */
@NullMarked
final class TransportStream {
    private final ChannelHandlerContext context;
    private final Http2ConnectionHandler handler;
    private final Http2Stream stream;
    private final EventLoop loop;

    /** {@code context} is that of the connection's HTTP/2 handler. Stream 0 stands for the connection. */
    TransportStream(ChannelHandlerContext context, int id, EventLoop loop) {
        this.context = context;
        this.handler = (Http2ConnectionHandler) context.handler();
        this.stream = handler.connection().stream(id);
        this.loop = loop;
    }

    int id() {
        return stream.id();
    }

    EventLoop loop() {
        return loop;
    }

    /** Lets the peer have this many more bytes in flight from now on. */
    void widenWindow(int bytes) {
        if (stream.state() == Http2Stream.State.CLOSED) {
            return;
        }
        try {
            handler.decoder().flowController().incrementWindowSize(stream, bytes);
        } catch (Http2Exception failed) {
            handler.onError(context, true, failed);
        }
        context.flush();
    }

    /** Lets the peer send this many more bytes, without refilling the window afterwards. */
    void allowOnce(int bytes) {
        widenWindow(bytes);
        widenWindow(-bytes);
    }

    /** A number that changes when bytes of this stream, or bytes queued before them, are sent. */
    long sendProgress() {
        if (stream.state() == Http2Stream.State.CLOSED) {
            return context.channel().bytesBeforeWritable();
        }
        Http2RemoteFlowController flow = handler.encoder().flowController();
        long window = flow.windowSize(stream);
        if (window <= 0 && flow.hasFlowControlled(stream)) {
            return 0;
        }
        return (window << 32)
                + context.channel().bytesBeforeWritable()
                - context.channel().bytesBeforeUnwritable();
    }

    ByteBufAllocator allocator() {
        return context.alloc();
    }

    /** Queues data past gRPC, which must have nothing of this stream in its own queue. The future never completes successfully at once. */
    ChannelFuture write(List<ByteBuf> buffers) {
        PromiseCombiner all = new PromiseCombiner(context.executor());
        for (ByteBuf buffer : buffers) {
            all.add(handler.encoder().writeData(context, stream.id(), buffer, 0, false, context.newPromise()));
        }
        ChannelPromise written = context.newPromise();
        all.finish(written);
        loop.execute(context.channel()::flush);
        return written;
    }

    /** Runs the task when the socket has taken everything that the connection has queued for it, or is closed. */
    void whenFlushed(Runnable task) {
        context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(done -> task.run());
    }

    /** Drops what the stream has queued. Clients see {@code RESOURCE_EXHAUSTED}. */
    void reset() {
        handler.resetStream(context, stream.id(), Http2Error.ENHANCE_YOUR_CALM.code(), context.newPromise())
                .addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        context.flush();
    }

    /** Closes the socket without waiting for queued bytes. */
    void closeConnection() {
        context.close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
    }
}
