package io.lograft.kafka.admin;

import io.lograft.base.TopicId;
import io.lograft.base.text.Values;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.kafka.metadata.MetadataAccess;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaHandler;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.TopicRef;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.TopicImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AclOperation;
import io.lograft.proto.v1.DeleteTopicRequest;
import io.lograft.proto.v1.DeleteTopicResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResultCollection;
import org.apache.kafka.common.protocol.Errors;

/** Deletes topics by name or by ID. */
final class DeleteTopicsHandler implements KafkaHandler<DeleteTopicsRequestData> {
    @Override
    public CompletableFuture<DeleteTopicsResponseData> handle(DeleteTopicsRequestData message, KafkaRequest request) {
        List<DeleteTopicState> topics = new ArrayList<>(message.topics());
        message.topicNames().forEach(name -> topics.add(new DeleteTopicState().setName(name)));
        return MetadataAccess.current(request)
                .thenCompose(image -> AdminRequests.each(
                        request,
                        AdminRequests.grouped(topics, DeleteTopicState::toString),
                        named -> delete(named, image, request)))
                .thenApply(results -> new DeleteTopicsResponseData()
                        .setResponses(new DeletableTopicResultCollection(results.iterator())));
    }

    private static CompletableFuture<DeletableTopicResult> delete(
            List<DeleteTopicState> named, ClusterImage image, KafkaRequest request) {
        DeleteTopicState topic = named.get(0);
        DeletableTopicResult result =
                new DeletableTopicResult().setName(topic.name()).setTopicId(topic.topicId());
        boolean byId = !topic.topicId().equals(Uuid.ZERO_UUID);
        CompletableFuture<AdminError> outcome;
        if (named.size() > 1 || byId == (topic.name() != null)) {
            outcome = AdminError.invalid("name each topic once, either by name or by ID")
                    .completed();
        } else if (byId) {
            outcome = deleteById(image, result, request);
        } else if (image.topic(topic.name()) == null && mayOnlyDescribe(request, topic.name())) {
            outcome = new AdminError(
                            Errors.UNKNOWN_TOPIC_OR_PARTITION, "there is no topic " + Values.shown(topic.name()))
                    .completed();
        } else {
            outcome = call(DeleteTopicRequest.newBuilder().setName(topic.name()).build(), result, request);
        }
        return outcome.thenApply(
                error -> result.setErrorCode(error.code(request)).setErrorMessage(error.message()));
    }

    private static boolean mayOnlyDescribe(KafkaRequest request, String name) {
        Resource topic = new Resource.Topic(name);
        return request.broker().allows(request.caller(), RequestKind.DESCRIBE_TOPICS, topic)
                && !request.broker().allows(request.caller(), RequestKind.DELETE_TOPIC, topic);
    }

    private static CompletableFuture<AdminError> deleteById(
            ClusterImage image, DeletableTopicResult result, KafkaRequest request) {
        TopicImage topic = image.topic(TopicRef.topicId(result.topicId()));
        if (topic == null) {
            return new AdminError(Errors.UNKNOWN_TOPIC_ID, "no topic has the ID " + result.topicId()).completed();
        }
        if (!request.broker().allows(request.caller(), AclOperation.ACL_OPERATION_DELETE, new Resource.Cluster())
                && Access.deniesTopic(request, RequestKind.DESCRIBE_TOPICS, topic.name())) {
            return new AdminError(Errors.TOPIC_AUTHORIZATION_FAILED, null).completed();
        }
        return call(
                        DeleteTopicRequest.newBuilder()
                                .setName(topic.name())
                                .setTopicId(Messages.bytes(topic.id()))
                                .build(),
                        result.setName(topic.name()),
                        request)
                .thenApply(error -> error.replacing(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.UNKNOWN_TOPIC_ID));
    }

    private static CompletableFuture<AdminError> call(
            DeleteTopicRequest call, DeletableTopicResult result, KafkaRequest request) {
        return AdminRequests.call(request, Rpc.DELETE_TOPIC, call, DeleteTopicResponse.getDefaultInstance())
                .thenApply(response -> {
                    if (!response.hasError()) {
                        result.setTopicId(TopicRef.uuid(
                                TopicId.fromBytes(response.getTopicId().toByteArray())));
                    }
                    return AdminError.ofTopic(response.getError())
                            .replacing(Errors.INVALID_CONFIG, Errors.TOPIC_DELETION_DISABLED);
                });
    }
}
