package io.lograft.metadata.op;

import com.google.protobuf.ByteString;
import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.RecordIds;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.internal.v1.ControlRequest;
import org.jspecify.annotations.NullMarked;

/** Keeps a delayed or repeated admin request from changing a topic that was deleted and recreated under its name. Pure. */
@NullMarked
public final class RecreatedTopics {
    private RecreatedTopics() {}

    /** UNKNOWN_TOPIC if the request gives a topic id, and the name now belongs to another topic. */
    public static Outcome check(ClusterImage image, ControlRequest request) {
        return switch (request.getRequestCase()) {
            case ADD_PARTITIONS ->
                check(
                        image,
                        request.getAddPartitions().getName(),
                        request.getAddPartitions().getTopicId());
            case ALTER_CONFIG ->
                check(
                        image,
                        request.getAlterConfig().getResource().getTopic(),
                        request.getAlterConfig().getTopicId());
            case ELECT_LEADERS ->
                check(
                        image,
                        request.getElectLeaders().getTopic(),
                        request.getElectLeaders().getTopicId());
            case ALTER_PARTITION_REASSIGNMENTS ->
                request.getAlterPartitionReassignments().getChangesList().stream()
                        .map(change -> check(image, change.getTopic(), change.getTopicId()))
                        .filter(outcome -> !outcome.done())
                        .findFirst()
                        .orElse(Outcome.DONE);
            default -> Outcome.DONE;
        };
    }

    static Outcome check(ClusterImage image, String name, ByteString id) {
        TopicImage topic = image.topic(name);
        return topic == null || id.isEmpty() || id.equals(RecordIds.bytes(topic.id()))
                ? Outcome.DONE
                : Outcome.of(
                        ErrorCode.UNKNOWN_TOPIC,
                        "topic '" + name + "' was deleted and recreated with id " + topic.id()
                                + "; repeat the request if it is meant for the new topic");
    }
}
