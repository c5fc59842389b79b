package io.lograft.metadata.op;

import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.RemoveTopicRecord;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.DeleteTopicResponse;
import java.util.List;

/** Deletes a topic with all that belongs to it. Its id is never used again. */
public final class DeleteTopic {
    private DeleteTopic() {}

    /** UNKNOWN_TOPIC, NOT_ALLOWED, INVALID_CONFIG. */
    public static Decision<MetadataRecord, DeleteTopicResponse> decide(
            ClusterImage image, DeleteTopicRequest request, long nowMs) {
        TopicImage topic = image.topic(request.getName());
        if (topic == null) {
            return Decision.noChange(DeleteTopicResponse.newBuilder()
                    .setError(Failures.error(TopicNames.unknown(request.getName())))
                    .build());
        }
        Outcome same = RecreatedTopics.check(image, request.getName(), request.getTopicId());
        Outcome allowed = same.done() ? InternalTopics.checkChange(request.getName()) : same;
        if (allowed.done() && !Boolean.parseBoolean(ClusterConfigs.value(image, ClusterConfigs.DELETE_TOPICS))) {
            allowed = Outcome.of(
                    ErrorCode.INVALID_CONFIG,
                    "topic deletion is disabled; to enable it, run: lograft config set --cluster "
                            + ClusterConfigs.DELETE_TOPICS + "=true");
        }
        if (!allowed.done()) {
            return Decision.noChange(DeleteTopicResponse.newBuilder()
                    .setError(Failures.error(allowed))
                    .build());
        }
        DeleteTopicResponse reply = DeleteTopicResponse.newBuilder()
                .setTopicId(RecordIds.bytes(topic.id()))
                .build();
        if (request.getValidateOnly()) {
            return Decision.noChange(reply);
        }
        MetadataRecord record = MetadataRecord.newBuilder()
                .setRemoveTopic(RemoveTopicRecord.newBuilder().setTopicId(RecordIds.bytes(topic.id())))
                .build();
        return new Decision<>(List.of(record), reply);
    }
}
