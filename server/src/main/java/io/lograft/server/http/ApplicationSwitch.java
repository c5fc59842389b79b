package io.lograft.server.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpRequest;
import org.jspecify.annotations.NullMarked;

/** Gives a connection to the application if that takes its request, and else leaves it to the pages. */
@NullMarked
final class ApplicationSwitch extends ChannelInboundHandlerAdapter {
    private final HttpApplication application;

    private final Runnable onTaken;

    ApplicationSwitch(HttpApplication application, Runnable onTaken) {
        this.onTaken = onTaken;
        this.application = application;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest request
                && request.decoderResult().isSuccess()
                && application.takes(request)) {
            context.pipeline().remove(HttpExchange.class);
            application.serve(request, context.pipeline());
            onTaken.run();
        }
        context.fireChannelRead(message);
        if (!context.isRemoved()) {
            context.pipeline().remove(this);
        }
    }
}
