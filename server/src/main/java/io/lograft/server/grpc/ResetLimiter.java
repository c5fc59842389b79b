package io.lograft.server.grpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Decodes a connection that resets many streams in small slices, so that its loop serves other connections in between. A reset frees
 * its place at once, so the limit on open calls does not bound the calls that one read starts. Owned by the connection's loop.
 */
@NullMarked
final class ResetLimiter extends ChannelDuplexHandler {
    static final int SLICE_BYTES = 2 << 10;
    static final int RESETS_PER_TURN = 8;
    private static final long PAUSE_MS = 1;

    /** At most the reads of one turn: a paused socket is read only when the peer closes it, and those bytes are dropped. */
    private final ArrayDeque<ByteBuf> waiting = new ArrayDeque<>(1);

    /** In this turn of the loop. TLS passes each record on separately, so a count per buffer could stay low. */
    private int resets;

    /** Until a turn that reads from the socket has few resets. */
    private boolean slicing;

    private boolean paused;

    void onReset() {
        resets++;
        slicing |= resets >= RESETS_PER_TURN;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        waiting.add((ByteBuf) message);
        passOn(context);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (!paused) {
            slicing = resets >= RESETS_PER_TURN;
            resets = 0;
        }
        context.fireChannelReadComplete();
    }

    private void passOn(ChannelHandlerContext context) {
        while (!paused && !waiting.isEmpty()) {
            boolean slice = slicing && waiting.element().readableBytes() > SLICE_BYTES;
            context.fireChannelRead(slice ? waiting.element().readRetainedSlice(SLICE_BYTES) : waiting.remove());
            if (resets >= RESETS_PER_TURN) {
                paused = true;
                context.channel().config().setAutoRead(false);
                var unused = context.executor().schedule(() -> resume(context), PAUSE_MS, TimeUnit.MILLISECONDS);
            }
        }
    }

    private void resume(ChannelHandlerContext context) {
        paused = false;
        resets = 0;
        if (context.isRemoved()) {
            return;
        }
        passOn(context);
        context.fireChannelReadComplete();
        if (!paused) {
            context.channel().config().setAutoRead(true);
            // Another handler may have turned it on during the pause, and that read was dropped.
            context.read();
        }
    }

    /** The HTTP/2 handler asks for more after every read. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (!paused) {
            context.read();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        waiting.forEach(ByteBuf::release);
        waiting.clear();
        context.fireChannelInactive();
    }
}
