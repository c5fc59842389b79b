package io.lograft.kafka.metadata;

import io.lograft.base.LograftException;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.op.TopicNames;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** What the caller of a request may see of the metadata. */
public final class MetadataAccess {
    /** Short, because a connection's later requests wait too, also while there is no controller. */
    private static final long BARRIER_TIMEOUT_MS = 500;

    private MetadataAccess() {}

    /** Counts the request against the caller's quota. Topics are authorized separately, by {@link #mayDescribe}. */
    static void admit(KafkaRequest request) {
        Refusal refusal = request.broker()
                .admitMetadata(request.caller(), List.of(), request.loop())
                .refusal();
        if (refusal != null) {
            throw new LograftException(refusal.code(), refusal.message());
        }
    }

    /** Admits the request, and waits for the changes that other nodes have already confirmed. */
    public static CompletableFuture<ClusterImage> current(KafkaRequest request) {
        admit(request);
        return barrier(request);
    }

    static CompletableFuture<ClusterImage> barrier(KafkaRequest request) {
        CompletableFuture<ClusterImage> image = new CompletableFuture<>();
        request.broker()
                .whenMetadataIsCurrent(BARRIER_TIMEOUT_MS, request.loop(), () -> image.complete(request.image()));
        return image;
    }

    public static boolean mayDescribe(KafkaRequest request, String topic) {
        return request.broker().allows(request.caller(), RequestKind.WATCH_METADATA, new Resource.Topic(topic));
    }

    /** Why a topic cannot be described, or {@code NONE}. */
    static Errors topicError(KafkaRequest request, ClusterImage image, String name) {
        if (Access.deniesTopic(request, RequestKind.WATCH_METADATA, name)) {
            return Errors.TOPIC_AUTHORIZATION_FAILED;
        }
        if (image.topic(name) != null) {
            return Errors.NONE;
        }
        return TopicNames.check(name).done() ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.INVALID_TOPIC_EXCEPTION;
    }
}
