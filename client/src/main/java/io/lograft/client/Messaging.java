package io.lograft.client;

import io.lograft.base.Rng;
import io.lograft.client.core.AdminCalls;
import io.lograft.proto.Rpc;
import io.lograft.proto.batch.MessageIds;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.PublishRecord;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishResponse;
import io.lograft.proto.v1.PublishStatus;
import io.lograft.proto.v1.ReadKeyRequest;
import io.lograft.proto.v1.ReadKeyResponse;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * Publishes records with message IDs and conditions, and reads records by key. It calls {@code MessagingService} on any node, and retries
 * for up to 30 s. Calls that overlap are not ordered. Thread-safe; futures complete on the client's thread.
 */
@NullMarked
public final class Messaging {
    private static final long TIMEOUT_MS = 30_000;

    /** Below the time for which the client waits for one node. */
    private static final int ATTEMPT_MS = 4_500;

    private final AdminCalls calls;
    private final Rng rng;

    Messaging(AdminCalls calls, Rng rng) {
        this.rng = rng;
        this.calls = calls;
    }

    /**
     * Writes the records; those of one partition together or not at all. A record without a message ID gets a random one, so that the
     * client's own retries cannot repeat it.
     *
     * @return a status for each record, or a {@link PublishException} if any was refused
     */
    public CompletableFuture<List<PublishStatus>> publish(String topic, List<PublishRecord> records) {
        PublishRequest.Builder request =
                PublishRequest.newBuilder().setTopic(topic).setTimeoutMs(ATTEMPT_MS);
        for (PublishRecord record : records) {
            request.addRecords(
                    record.getMessageId().isEmpty()
                            ? record.toBuilder()
                                    .setMessageId(MessageIds.random(rng))
                                    .build()
                            : record);
        }
        return calls.call(Rpc.PUBLISH, request.build(), Messaging::retriableError, true, TIMEOUT_MS)
                .thenApply(answer -> {
                    List<PublishStatus> statuses = answer.reply().getStatusesList();
                    statuses.stream()
                            .filter(PublishStatus::hasError)
                            .max(Comparator.comparing(PublishStatus::hasActualOffset))
                            .ifPresent(refused -> {
                                throw new PublishException(refused, answer.reply());
                            });
                    return statuses;
                });
    }

    private static Error retriableError(PublishResponse response) {
        return response.getStatusesList().stream()
                .map(PublishStatus::getError)
                .filter(Error::getRetriable)
                .findFirst()
                .orElse(Error.getDefaultInstance());
    }

    /** One page of a key's committed records. The topic needs {@code key.index.enable=true}. */
    public CompletableFuture<ReadKeyResponse> readKey(ReadKeyRequest request) {
        return calls.call(
                        Rpc.READ_KEY,
                        request.toBuilder().setTimeoutMs(ATTEMPT_MS).build(),
                        response -> Error.getDefaultInstance(),
                        false,
                        request.getTimeoutMs() > 0 ? request.getTimeoutMs() : TIMEOUT_MS)
                .thenApply(AdminCalls.Answer::reply);
    }
}
