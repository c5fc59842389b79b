package io.lograft.diagnostics.reset;

import io.lograft.base.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A group's new offset in one partition.
 *
 * @param from the committed offset; null if there is none
 * @param lag the offsets between the new one and the end of the log
 * @param isClipped whether the requested offset was out of range, so that the nearest one was taken
 */
public record OffsetMove(TopicPartition partition, @Nullable Long from, long to, long lag, boolean isClipped) {}
