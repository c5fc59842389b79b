package io.lograft.features.queues.monitoring;

import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.features.api.monitoring.ShareGroupSample;
import io.lograft.features.queues.window.StoredWindows;
import io.lograft.proto.group.v1.ShareClaim;
import io.lograft.proto.group.v1.ShareWindow;
import io.lograft.proto.v1.QueuePartition;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One queue in one topic, at one sample.
 *
 * @param oldestMs for how long the oldest waiting record has been due
 * @param unknownPartitions those whose leaders have not answered, so that their counts are missing or old
 */
public record QueueStatus(
        String queue, String topic, List<QueuePartition> partitions, long oldestMs, int unknownPartitions) {
    /** One for each topic of the group, by name. */
    public static List<QueueStatus> of(ShareGroupSample sample, long wallMs) {
        return sample.partitions().stream()
                .collect(Collectors.groupingBy(ShareGroupSample.Partition::topic, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(topic -> of(sample.group(), topic.getKey(), topic.getValue(), wallMs))
                .toList();
    }

    private static QueueStatus of(
            GroupDescription group, String topic, List<ShareGroupSample.Partition> sampled, long wallMs) {
        boolean hasWorkers = !group.members().isEmpty();
        List<QueuePartition> partitions = new ArrayList<>();
        long oldestMs = 0;
        for (ShareGroupSample.Partition partition : sampled) {
            if (partition.endOffset() < 0) {
                continue;
            }
            long start = partition.start().offset();
            ShareClaim claim = group.claims().getOrDefault(partition.start().id(), ShareClaim.getDefaultInstance());
            ShareWindow window = StoredWindows.parse(claim);
            partitions.add(StoredWindows.describe(
                            start,
                            window,
                            claim.getPagesList(),
                            partition.logStartOffset(),
                            partition.endOffset(),
                            hasWorkers,
                            wallMs)
                    .build());
            StoredWindows.Oldest oldest = StoredWindows.oldest(start, window, claim.getPagesList(), hasWorkers, wallMs);
            long ageMs = partition.ageMs().applyAsLong(Math.max(partition.logStartOffset(), oldest.offset()));
            // A delay or a backoff does not count as waiting.
            oldestMs = Math.max(oldestMs, Math.min(wallMs - oldest.dueMs(), ageMs));
        }
        int unknown = (int)
                sampled.stream().filter(partition -> !partition.answered()).count();
        return new QueueStatus(group.group(), topic, partitions, oldestMs, unknown);
    }
}
