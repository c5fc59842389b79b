package io.lograft.features.links.kafka;

import io.lograft.base.Address;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/** Carries requests to a source's brokers. Futures complete on the links' loop, and fail with a {@code LograftException}. */
public interface Wire extends AutoCloseable {
    /** Sends the newest version in this range that the broker supports. A request that {@code waits} has a connection of its own. */
    CompletableFuture<ApiMessage> send(
            Address broker, ApiMessage request, int oldestVersion, int newestVersion, boolean waits);

    /** Fails what is unanswered. */
    @Override
    void close();
}
