package io.lograft.server.grpc;

import io.lograft.security.tls.TlsMode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * Drops gRPC and TLS connections that their clients closed while they waited to be accepted. Serving one costs as much as serving a live one, so a
 * node with a long accept queue would reach each retry only after it too has timed out. A plaintext Kafka connection is kept, because it can hold
 * records with {@code acks=0}. Needs epoll. Sits first in a listening channel, and runs on its loop.
 */
@NullMarked
final class AbandonedConnections extends ChannelInboundHandlerAdapter {
    /** Linux's states of a connection that the peer has reset, and has closed. */
    private static final int TCP_CLOSE = 7;

    private static final int TCP_CLOSE_WAIT = 8;

    private static final byte HTTP2_START = 'P';

    /** These do not count among the few connections that a poll accepts. */
    private static final int FREE_DROPS_PER_POLL = 1_024;

    private final ByteBuffer peeked = ByteBuffer.allocateDirect(1);
    private int drops;

    @Override
    public void channelRead(ChannelHandlerContext listener, Object message) {
        if (message instanceof EpollSocketChannel accepted && isClosedByPeer(accepted)) {
            if (!mayHoldRecords(accepted)) {
                accepted.unsafe().closeForcibly();
                if (++drops <= FREE_DROPS_PER_POLL) {
                    listener.channel().unsafe().recvBufAllocHandle().incMessagesRead(-1);
                }
                return;
            }
            accepted.pipeline().addFirst(new Replay(peeked.get(0)));
        }
        listener.fireChannelRead(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext listener) {
        drops = 0;
        listener.fireChannelReadComplete();
    }

    private static boolean isClosedByPeer(EpollSocketChannel accepted) {
        try {
            int state = accepted.tcpInfo().state();
            return state == TCP_CLOSE || state == TCP_CLOSE_WAIT;
        } catch (ChannelException unsupported) {
            return false;
        }
    }

    /** Consumes the first byte, since Netty cannot peek. */
    private boolean mayHoldRecords(EpollSocketChannel accepted) {
        try {
            return accepted.fd().read(peeked, 0, 1) == 1
                    && peeked.get(0) != HTTP2_START
                    && !TlsMode.startsHandshake(peeked.get(0));
        } catch (IOException reset) {
            return false;
        }
    }

    /** Puts the consumed byte back. It must stay the connection's first handler. */
    private static final class Replay extends ChannelInboundHandlerAdapter {
        private final byte first;

        Replay(byte first) {
            this.first = first;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object rest) {
            context.fireChannelRead(Unpooled.wrappedBuffer(Unpooled.wrappedBuffer(new byte[] {first}), (ByteBuf) rest));
            context.pipeline().remove(this);
        }
    }
}
