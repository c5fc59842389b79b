package io.lograft.client;

import org.jspecify.annotations.NullMarked;

/**
 * Identifies a consumer to {@link Producer#sendOffsetsToTransaction}, so that one that has lost its partitions cannot commit.
 *
 * @param memberId empty if partitions are assigned manually, which requires a group without members
 */
@NullMarked
public record ConsumerGroupMetadata(String groupId, String memberId) {}
