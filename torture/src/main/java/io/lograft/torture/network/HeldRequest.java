package io.lograft.torture.network;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/** A small request that is delayed in the network: its client has lost the connection, and its server has not. Thread-safe. */
@NullMarked
public final class HeldRequest {
    private final String text;
    private final CompletableFuture<Runnable> delivery = new CompletableFuture<>();
    private volatile boolean delivered;
    private volatile boolean answered;

    HeldRequest(String text) {
        this.text = text;
    }

    boolean matches(ByteBuf bytes) {
        return bytes.toString(StandardCharsets.ISO_8859_1).contains(text);
    }

    void hold(ByteBuf request, Channel server) {
        server.pipeline().addLast(new SimpleChannelInboundHandler<ByteBuf>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf response) {
                answered = delivered;
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable reset) {
                var unused = context.close();
            }
        });
        delivery.complete(() -> {
            delivered = true;
            var unused = server.writeAndFlush(request);
        });
    }

    /** Passes the request on to its server. */
    public void deliver() {
        if (!delivery.isDone()) {
            throw new IllegalStateException("no request with '" + text + "' was sent");
        }
        delivery.join().run();
    }

    /** Whether the server has written to the connection since the delivery. */
    public boolean isAnswered() {
        return answered;
    }
}
