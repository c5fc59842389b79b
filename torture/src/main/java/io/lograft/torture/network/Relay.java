package io.lograft.torture.network;

import io.lograft.base.Address;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.Closeable;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Leads TCP connections to servers, and may hold back each piece of what they carry for a while of its own. What one side sends on
 * one connection stays in order; what it sends on several does not. One thread; the methods may be called by any.
 */
final class Relay implements Closeable {
    private static final long SEED = 20_261_217;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private volatile Delay delay = new Delay(0, 0);

    private volatile HeldRequest wanted;

    /** Owned by the loop. */
    private final Random random = new Random(SEED);

    /** From {@code middleMs - spreadMs} to {@code middleMs + spreadMs}, each as likely as the other. */
    private record Delay(int middleMs, int spreadMs) {
        long nextNs(Random random) {
            double spread = spreadMs * (2 * random.nextDouble() - 1);
            return (long) ((middleMs + spread) * TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    /** From now on, also for connections that there are. */
    void delay(int middleMs, int spreadMs) {
        if (spreadMs > middleMs) {
            throw new IllegalArgumentException("nothing arrives before it was sent: " + middleMs + " - " + spreadMs);
        }
        delay = new Delay(middleMs, spreadMs);
    }

    HeldRequest holdRequest(String text) {
        HeldRequest request = new HeldRequest(text);
        wanted = request;
        return request;
    }

    /** The port on this address that leads to the server from now on. */
    int leadTo(Address server, String listenAddress) {
        Channel listener = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel client) {
                        connect(client, server);
                    }
                })
                .bind(listenAddress, 0)
                .syncUninterruptibly()
                .channel();
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    private void connect(Channel client, Address server) {
        new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(server.host(), server.port())
                .addListener((ChannelFutureListener) connected -> {
                    if (connected.isSuccess()) {
                        join(client, connected.channel());
                    } else {
                        client.close();
                    }
                });
    }

    private void join(Channel client, Channel server) {
        client.pipeline().addLast(new Direction(server));
        server.pipeline().addLast(new Direction(client));
        client.config().setAutoRead(true);
        server.config().setAutoRead(true);
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /** What one side of a connection sends. */
    private final class Direction extends ChannelInboundHandlerAdapter {
        private final Channel to;

        /** Each waits for its own delay, and for all before it. */
        private final Queue<Runnable> waiting = new ArrayDeque<>();

        private long latestNs = System.nanoTime();

        Direction(Channel to) {
            this.to = to;
        }

        @Override
        public void channelRead(ChannelHandlerContext from, Object piece) {
            HeldRequest request = wanted;
            boolean fromClient = from.channel().parent() != null;
            if (fromClient && request != null && request.matches((ByteBuf) piece)) {
                wanted = null;
                from.pipeline().remove(this);
                to.pipeline().remove(Direction.class);
                request.hold((ByteBuf) piece, to);
                from.close();
                return;
            }
            later(() -> to.writeAndFlush(piece));
        }

        @Override
        public void channelInactive(ChannelHandlerContext from) {
            later(to::close);
        }

        private void later(Runnable step) {
            waiting.add(step);
            long now = System.nanoTime();
            latestNs = Math.max(latestNs, now + delay.nextNs(random));
            to.eventLoop().schedule(() -> waiting.remove().run(), latestNs - now, TimeUnit.NANOSECONDS);
        }

        /** This side takes no more from its own peer than the other has room for. */
        @Override
        public void channelWritabilityChanged(ChannelHandlerContext from) {
            to.config().setAutoRead(from.channel().isWritable());
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext from, Throwable reset) {
            from.close();
        }
    }
}
