package io.lograft.dataplane.log;

import io.lograft.proto.batch.MessageIds;
import org.jspecify.annotations.NullMarked;

/**
 * What a topic's replicas derive from their logs.
 *
 * @param messageIdWindowMs how long a message ID is remembered
 * @param keyIndex {@code key.index.enable}
 */
@NullMarked
public record Indexing(long messageIdWindowMs, boolean keyIndex) {
    public static final Indexing DEFAULT = new Indexing(MessageIds.WINDOW_MS_DEFAULT, false);
}
