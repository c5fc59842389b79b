package io.lograft.server.kafka;

import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LograftException;
import io.lograft.broker.login.Transport;
import io.lograft.broker.memory.NodeMemory;
import io.lograft.broker.memory.StallTimer;
import io.lograft.kafka.KafkaSession;
import io.lograft.server.grpc.ReadSizes;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/** One Kafka connection as a {@link Link}. Owned by the connection's loop. */
final class KafkaChannel extends ChannelInboundHandlerAdapter implements Link<List<ByteBuffer>> {
    private final Channel channel;
    private final EventLoop loop;
    private final String address;
    private final BiConsumer<ErrorCode, String> onClosed;
    private final FrameReceiver requests;
    private final ResponseSender responses;
    private final KafkaSession handler;
    private boolean reading = true;
    private boolean delivering;
    private boolean flushScheduled;
    private boolean checkScheduled;
    private boolean inputEnded;
    /** Whether the handler knows that the input has ended. */
    private boolean draining;

    private boolean closed;

    KafkaChannel(
            Channel channel,
            EventLoop loop,
            NodeMemory memory,
            Transport transport,
            Function<Link<List<ByteBuffer>>, KafkaSession> frontEnd,
            BiConsumer<ErrorCode, String> onClosed) {
        this.channel = channel;
        this.loop = loop;
        this.onClosed = onClosed;
        this.address = transport.address();
        this.requests =
                new FrameReceiver(channel.alloc(), memory.clientRequests(), loop, transport.encrypted(), this::deliver);
        this.responses = new ResponseSender(channel, memory.responses(), () -> loop.execute(this::onReady));
        this.handler = frontEnd.apply(this);
        channel.config().<ReadSizes>getRecvByteBufAllocator().set(requests::nextBuffer);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (closed) {
            bytes.release();
        } else if (requests.add(bytes)) {
            deliver();
        } else {
            fail(ErrorCode.THROTTLED, "its last requests do not fit into unfinished.bytes.max");
        }
    }

    private void deliver() {
        if (delivering || closed) {
            return;
        }
        delivering = true;
        try {
            boolean more = true;
            while (more && reading && !closed) {
                more = requests.deliverNext(handler.frameBytesMax(), handler::onMessage);
            }
        } catch (LograftException refused) {
            fail(refused.code(), String.valueOf(refused.getMessage()));
        } finally {
            delivering = false;
        }
        if (draining && reading && !requests.hasWaitingFrame()) {
            fail(ErrorCode.NONE, "the client closed it");
        }
        channel.config().setAutoRead(requests.hasSpace());
        watch();
    }

    private void onReady() {
        if (!closed) {
            handler.onReady();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        inputEnded = true;
        loop.execute(() -> {
            if (!closed && handler.onHalfClosed()) {
                draining = true;
                deliver();
            } else {
                fail(ErrorCode.NONE, "the client closed it");
            }
        });
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        // A join or a long poll can take longer than the idle timeout.
        if (event instanceof IdleStateEvent && (reading || responses.holdsMemory())) {
            fail(ErrorCode.NONE, "it was idle for connection.idle.max.ms");
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof IOException || cause.getCause() instanceof SSLException) {
            closeSocket();
        } else {
            fail(ErrorCode.UNKNOWN, cause.toString());
        }
    }

    @Override
    public void send(List<ByteBuffer> frame) {
        if (closed || inputEnded) {
            return;
        }
        if (!responses.write(frame)) {
            fail(ErrorCode.THROTTLED, "unread responses have exceeded response.bytes.max");
        } else if (!flushScheduled) {
            flushScheduled = true;
            loop.execute(() -> {
                flushScheduled = false;
                channel.flush();
                watch();
            });
        }
    }

    @Override
    public void afterSent(Runnable task) {
        responses.afterWritten(task);
    }

    @Override
    public boolean isReady() {
        return responses.isReady();
    }

    @Override
    public void setReading(boolean read) {
        boolean resumed = read && !reading;
        reading = read;
        if (resumed) {
            deliver();
        }
    }

    /** Checks the connection periodically while it holds memory. */
    private void watch() {
        if (!checkScheduled && !closed && (requests.holdsMemory() || responses.holdsMemory())) {
            checkScheduled = true;
            loop.schedule(StallTimer.CHECK_INTERVAL_MS, this::check);
        }
    }

    private void check() {
        checkScheduled = false;
        if (requests.checkStalled()) {
            fail(ErrorCode.THROTTLED, "a request stalled while others waited for unfinished.bytes.max");
        } else if (responses.checkStalled()) {
            fail(ErrorCode.THROTTLED, "the client stopped reading while others waited for response.bytes.max");
        }
        watch();
    }

    private void fail(ErrorCode code, String why) {
        if (!closed) {
            closeWithError(code, why);
            handler.onClosed(new Closed(code, false, why));
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            requests.close();
            closeSocket();
        }
    }

    private void closeSocket() {
        channel.flush().close().addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
    }

    @Override
    public void closeWithError(ErrorCode code, String why) {
        onClosed.accept(code, "the Kafka connection from " + address + ": " + why);
        close();
    }
}
