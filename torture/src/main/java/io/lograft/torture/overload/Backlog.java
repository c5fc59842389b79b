package io.lograft.torture.overload;

import io.lograft.client.TopicDescription;

/** A topic whose partitions each hold {@code endOffset} records. */
public record Backlog(TopicDescription topic, long endOffset) {}
