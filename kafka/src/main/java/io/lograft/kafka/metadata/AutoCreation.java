package io.lograft.kafka.metadata;

import io.lograft.base.Timer;
import io.lograft.broker.metadata.TopicCreation;
import io.lograft.broker.request.RequestKind;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.AdminRequests;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.CreateTopicResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** Creates the unknown topics of a Metadata request. */
final class AutoCreation {
    private static final long WAIT_MS = 1_000;

    private AutoCreation() {}

    /** Completes when the topics exist or the wait is over, with the error to report for each that is still missing. */
    static CompletableFuture<Map<String, Errors>> create(List<String> names, KafkaRequest request) {
        TopicCreation creation = request.broker().topicCreation();
        Map<String, Errors> errors = new HashMap<>();
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (String name : names) {
            errors.put(name, Errors.LEADER_NOT_AVAILABLE);
            if (Access.deniesTopic(request, RequestKind.CREATE_TOPIC, name)) {
                errors.put(name, Errors.TOPIC_AUTHORIZATION_FAILED);
            } else if (creation.tryAcquire(request.loop().clock().monotonicMs())) {
                calls.add(AdminRequests.call(
                                request,
                                Rpc.CREATE_TOPIC,
                                creation.request(name).build(),
                                CreateTopicResponse.getDefaultInstance())
                        .thenRun(() -> errors.remove(name)));
            }
        }
        CompletableFuture<Void> done = CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new));
        Timer timer = request.loop().schedule(WAIT_MS, () -> done.complete(null));
        return done.thenApply(ended -> {
            timer.cancel();
            return errors;
        });
    }
}
