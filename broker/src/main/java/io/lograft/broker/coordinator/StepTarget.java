package io.lograft.broker.coordinator;

import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Messages;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.transaction.ReservationSlots;
import io.lograft.dataplane.api.transaction.TransactionCoordinator;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.internal.v1.TransactionStep;
import org.jspecify.annotations.Nullable;

/** Where a step runs: the partition of an internal topic that holds {@code key}, or for a marker its own partition. */
public record StepTarget(
        String internalTopic, String key, @Nullable TopicIdPartition partition) {
    public static StepTarget of(TransactionStep step) {
        return switch (step.getStepCase()) {
            case INIT -> transaction(step.getInit().getTransactionalId());
            case ADD -> transaction(step.getAdd().getProducer().getTransactionalId());
            case END -> transaction(step.getEnd().getProducer().getTransactionalId());
            case ABORT -> transaction(step.getAbort());
            case DESCRIBE, STEP_NOT_SET -> transaction(step.getDescribe());
            case RESERVE ->
                transaction(
                        Integer.toString(ReservationSlots.of(step.getReserve().getProducerId())));
            case OFFSETS ->
                new StepTarget(
                        GroupCoordinator.TOPIC, step.getOffsets().getRequest().getGroup(), null);
            case GROUP_MARKER ->
                new StepTarget(GroupCoordinator.TOPIC, step.getGroupMarker().getGroup(), null);
            case SHARE -> new StepTarget(GroupCoordinator.TOPIC, step.getShare().getGroup(), null);
            case PARTITION_MARKER ->
                new StepTarget(
                        "",
                        "",
                        Messages.partition(
                                step.getPartitionMarker().getTopicId(),
                                step.getPartitionMarker().getPartition()));
        };
    }

    public static StepTarget transaction(String id) {
        return new StepTarget(TransactionCoordinator.TOPIC, id, null);
    }

    /** Null if the partition does not exist. */
    public @Nullable TopicIdPartition find(ClusterImage image) {
        if (partition != null) {
            return image.partition(partition) == null ? null : partition;
        }
        TopicImage topic = image.topic(internalTopic);
        return topic == null
                ? null
                : new TopicIdPartition(
                        topic.id(),
                        GroupCoordinator.partitionOf(key, topic.partitions().size()));
    }
}
