package io.lograft.broker.coordinator;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.group.GroupMessages;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.dataplane.DataPlane;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.ProduceReply;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.TransactionRef;
import io.lograft.dataplane.api.transaction.TransactionResponses;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.op.InternalTopics;
import io.lograft.proto.internal.v1.Marker;
import io.lograft.proto.internal.v1.TransactionResponse;
import io.lograft.proto.internal.v1.TransactionStep;
import io.lograft.proto.v1.AddOffsetsToTransactionRequest;
import io.lograft.proto.v1.AddToTransactionRequest;
import java.util.function.Consumer;

/** Runs the steps whose partition this node leads. Thread-safe; answers on any loop. */
public record LocalSteps(DataPlane dataPlane, MetadataView view) {
    int brokerId() {
        return dataPlane.transactions().brokerId();
    }

    void run(TransactionStep step, Consumer<TransactionResponse> reply) {
        ClusterImage image = view.image();
        StepTarget target = StepTarget.of(step);
        TopicIdPartition home = target.find(image);
        if (home == null || image.partition(home).leader() != brokerId()) {
            reply.accept(TransactionResponses.refused(
                    ErrorCode.NOT_LEADER, "node " + brokerId() + " does not lead the partition; retry"));
            return;
        }
        Answer answer = new Answer(reply);
        try {
            switch (step.getStepCase()) {
                case PARTITION_MARKER ->
                    dataPlane.writeMarker(home, step.getPartitionMarker().getMarker(), answer);
                case SHARE ->
                    dataPlane.groups().storeShareState(step.getShare(), new GroupReply<>() {
                        @Override
                        public void onReply(TransactionResponse response) {
                            reply.accept(response);
                        }

                        @Override
                        public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                            answer.onError(error, message, coordinator);
                        }
                    });
                case GROUP_MARKER -> {
                    Marker marker = step.getGroupMarker().getMarker();
                    dataPlane
                            .groups()
                            .endTransaction(
                                    target.key(),
                                    new TransactionRef(marker.getProducerId(), marker.getTransactionNumber()),
                                    marker.getCommit(),
                                    answer);
                }
                case OFFSETS -> {
                    AddOffsetsToTransactionRequest request = step.getOffsets().getRequest();
                    dataPlane
                            .groups()
                            .addPendingOffsets(
                                    target.key(),
                                    request.getMemberId(),
                                    new GroupMessages(view::image).transactionalOffsets(request.getOffsetsList()),
                                    new TransactionRef(
                                            request.getProducer().getProducerId(),
                                            step.getOffsets().getTransactionNumber()),
                                    answer);
                }
                default -> {
                    // Later coordinators have newer metadata, so to them a missing partition is a deleted one.
                    checkPartitions(image, step.getAdd(), ErrorCode.NOT_READY);
                    dataPlane.transactions().run(home.partition(), target.key(), step, reply);
                }
            }
        } catch (LograftException invalid) {
            answer.onError(invalid.code(), String.valueOf(invalid.getMessage()), LeaderHint.UNKNOWN);
        }
    }

    /** Throws {@link LograftException} unless a transaction can write to all the partitions. */
    public static void checkPartitions(ClusterImage image, AddToTransactionRequest request, ErrorCode ifMissing) {
        for (TopicIdPartition id : GroupMessages.partitions(request.getPartitionsList())) {
            if (image.partition(id) == null) {
                throw new LograftException(
                        ifMissing, "partition " + id + " is not in this node's metadata; refresh the metadata");
            }
            String topic = image.topic(id.topicId()).name();
            if (InternalTopics.isInternal(topic)) {
                throw new LograftException(
                        ErrorCode.NOT_ALLOWED, "topic '" + topic + "' is internal; choose another topic");
            }
        }
    }

    private record Answer(Consumer<TransactionResponse> reply) implements ProduceReply, GroupReply<Boolean> {
        @Override
        public void onAppended(long baseOffset) {
            onReply(true);
        }

        @Override
        public void onReply(Boolean done) {
            reply.accept(TransactionResponses.DONE);
        }

        @Override
        public void onError(ErrorCode error, String message, LeaderHint leader) {
            reply.accept(TransactionResponses.refused(error, message));
        }
    }
}
