package io.lograft.broker.link;

import io.lograft.proto.v1.MirrorPartition;
import java.util.Map;
import java.util.TreeMap;

/**
 * One link on one broker, for the metrics.
 *
 * @param topics those with a partition that the broker leads
 * @param problems how many its coordinator has; 0 on other brokers
 */
public record LinkFigures(
        String link, boolean paused, Map<String, Lag> topics, int stoppedPartitions, int problems, long copiedBytes) {
    /** The sum of the partitions' offsets, and the greatest of their times. */
    public record Lag(long records, long ms) {
        Lag plus(Lag other) {
            return new Lag(records + other.records, Math.max(ms, other.ms));
        }
    }

    static LinkFigures of(LinkFetcher link, Coordinator coordinator) {
        Map<String, Lag> topics = new TreeMap<>();
        for (PartitionCopy copy : link.partitions()) {
            MirrorPartition state = copy.progress().getState();
            topics.merge(
                    copy.name().topic(),
                    new Lag(Math.max(0, state.getSourceEndOffset() - state.getEndOffset()), state.getLagMs()),
                    Lag::plus);
        }
        return new LinkFigures(
                link.name(),
                !link.isRunning(),
                topics,
                (int) link.partitions().stream()
                        .filter(PartitionCopy::isStopped)
                        .count(),
                coordinator.problems().size(),
                link.copiedBytes());
    }
}
