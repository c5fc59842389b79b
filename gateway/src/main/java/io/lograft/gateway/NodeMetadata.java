package io.lograft.gateway;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.client.core.TopicView;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.IndexConfigs;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The node's own metadata, for what a client's view lacks: the feature level, schemas, and earlier partition counts. Thread-safe.
 *
 * @param whenCurrent runs a task on a loop once the image has all committed changes, or after {@link #WAIT_MS}
 */
@NullMarked
public record NodeMetadata(Supplier<ClusterImage> image, BiConsumer<EventLoop, Runnable> whenCurrent) {
    public static final long WAIT_MS = 2_000;

    /**
     * Computes something from the image. The image may be slightly behind, so a {@link LograftException} counts only after a second
     * attempt with a current one. Completes on the loop, and usually at once.
     */
    <T> CompletableFuture<T> read(EventLoop loop, Function<ClusterImage, T> reader) {
        try {
            return CompletableFuture.completedFuture(reader.apply(image.get()));
        } catch (LograftException perhapsStale) {
            CompletableFuture<ClusterImage> current = new CompletableFuture<>();
            whenCurrent.accept(loop, () -> current.complete(image.get()));
            return current.thenApply(reader);
        }
    }

    /** Throws if the image does not have the topic. */
    static TopicImage topic(ClusterImage image, TopicView view) {
        TopicImage topic = image.topic(view.id());
        if (topic == null || topic.partitions().size() != view.partitions().size()) {
            throw new LograftException(
                    ErrorCode.NOT_READY, "topic '" + view.name() + "' has just changed; repeat the request");
        }
        return topic;
    }

    static void requireKeyIndex(TopicImage topic, String user) {
        if (!IndexConfigs.hasKeyIndex(topic.configs())) {
            throw new LograftException(
                    ErrorCode.INVALID_REQUEST,
                    user + " needs a key index, and topic '" + topic.name()
                            + "' has none; run: lograft topic config set " + topic.name() + " " + IndexConfigs.KEY_INDEX
                            + "=true");
        }
    }
}
