package io.lograft.features.links.copy;

import io.lograft.proto.v1.MirrorPartition;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One link on one broker, for the metrics.
 *
 * @param topics those with a partition that the broker leads
 * @param problems those of its coordinator; empty on other brokers
 * @param missedOffsets those that the source deleted before this broker had copied them
 */
public record LinkSample(
        String link,
        boolean paused,
        Map<String, Lag> topics,
        int stoppedPartitions,
        List<String> problems,
        long copiedBytes,
        long missedOffsets) {
    /** The sum of the partitions' offsets, and the greatest of their times. If {@code unknown}, the sum is a lower bound. */
    public record Lag(long records, long ms, boolean unknown) {
        Lag plus(Lag other) {
            return new Lag(records + other.records, Math.max(ms, other.ms), unknown || other.unknown);
        }
    }

    static LinkSample of(LinkFetcher link, LinkCoordinator coordinator) {
        Map<String, Lag> topics = new TreeMap<>();
        for (PartitionCopy copy : link.partitions()) {
            MirrorPartition state = copy.progress().getState();
            topics.merge(
                    copy.name().topic(),
                    new Lag(
                            Math.max(0, state.getSourceEndOffset() - state.getEndOffset()),
                            state.getLagMs(),
                            state.getLagUnknown()),
                    Lag::plus);
        }
        return new LinkSample(
                link.name(),
                !link.isRunning(),
                topics,
                (int) link.partitions().stream()
                        .filter(PartitionCopy::isStopped)
                        .count(),
                coordinator.problems(),
                link.copiedBytes(),
                link.missedOffsets());
    }
}
