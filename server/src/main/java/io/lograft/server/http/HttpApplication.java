package io.lograft.server.http;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpRequest;
import org.jspecify.annotations.NullMarked;

/** Serves some of the port's requests instead of the pages, within limits of its own. Called on the HTTP thread. */
@NullMarked
public interface HttpApplication {
    boolean takes(HttpRequest request);

    /** Appends the handlers for a request that it takes. */
    void serve(HttpRequest request, ChannelPipeline pipeline);

    /** How many connections it has; they do not count against the pages' limit. */
    int connections();
}
