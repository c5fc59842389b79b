package io.lograft.diagnostics.lag;

import io.lograft.base.TopicPartition;
import io.lograft.client.Admin;
import io.lograft.client.PartitionDescription;
import io.lograft.client.TopicDescription;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Where logs start and end. Partitions without a leader are left out, so that they do not hide the others. */
public record LogRanges(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
    public static CompletableFuture<LogRanges> of(
            Admin admin, List<TopicDescription> topics, Predicate<TopicPartition> wanted) {
        List<TopicPartition> led = new ArrayList<>();
        for (TopicDescription topic : topics) {
            for (PartitionDescription partition : topic.partitions()) {
                TopicPartition id = new TopicPartition(topic.name(), partition.partition());
                if (partition.leader() >= 0 && wanted.test(id)) {
                    led.add(id);
                }
            }
        }
        return led.isEmpty()
                ? CompletableFuture.completedFuture(new LogRanges(Map.of(), Map.of()))
                : admin.beginningOffsets(led).thenCombine(admin.endOffsets(led), LogRanges::new);
    }

    /** These ranges without the records that open transactions hold back. */
    public CompletableFuture<LogRanges> committed(Admin admin) {
        return ends.isEmpty()
                ? CompletableFuture.completedFuture(this)
                : admin.lastStableOffsets(ends.keySet()).thenApply(stable -> {
                    Map<TopicPartition, Long> lower = new LinkedHashMap<>(ends);
                    lower.replaceAll((partition, end) -> Math.min(end, stable.getOrDefault(partition, end)));
                    return new LogRanges(starts, lower);
                });
    }

    /** The sum of the end offsets. */
    public long total() {
        return ends.values().stream().mapToLong(Long::longValue).sum();
    }
}
