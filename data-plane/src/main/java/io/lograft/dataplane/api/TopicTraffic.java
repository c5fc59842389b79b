package io.lograft.dataplane.api;

/**
 * What went through one topic's partitions on this node, since the first of them came here.
 *
 * @param producedBytes bytes of batches appended as leader
 * @param producedRecords records in them
 * @param fetchedBytes bytes of batches handed to readers
 * @param fetchedRecords records that readers advanced by
 * @param fetchesBelowStart fetches for an offset that was already deleted
 */
public record TopicTraffic(
        String topic,
        long producedBytes,
        long producedRecords,
        long fetchedBytes,
        long fetchedRecords,
        long fetchesBelowStart) {}
