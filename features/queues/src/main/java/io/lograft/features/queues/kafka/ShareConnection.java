package io.lograft.features.queues.kafka;

import io.lograft.base.Clock;
import io.lograft.base.LograftException;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.features.queues.delivery.Fetched;
import io.lograft.features.queues.delivery.Queues;
import io.lograft.features.queues.delivery.ShareSession;
import io.lograft.features.queues.window.Limit;
import io.lograft.kafka.request.Access;
import io.lograft.kafka.request.AdminError;
import io.lograft.kafka.request.ConnectionState;
import io.lograft.kafka.request.KafkaRequest;
import io.lograft.kafka.request.Route;
import io.lograft.kafka.request.TopicRef;
import io.lograft.kafka.wire.KafkaApi;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The share session of one connection, which ends with it. Owned by the connection's loop. */
public final class ShareConnection implements ConnectionState {
    private static final int OPEN = 0;
    private static final int CLOSE = -1;
    private static final AdminError NEGATIVE =
            AdminError.invalid("the request names a negative partition; check the client");

    private final Queues queues;
    private @Nullable ShareSession session;
    private LastDelivery last = new LastDelivery();
    private String memberId = "";
    private int nextEpoch;

    private ShareConnection(Queues queues) {
        this.queues = queues;
    }

    public static List<Route<?>> routes(Queues queues) {
        return List.of(
                new Route<>(
                        KafkaApi.SHARE_FETCH,
                        ShareFetchRequestData::new,
                        (message, request) -> of(request, queues).fetch(message, request)),
                new Route<>(
                        KafkaApi.SHARE_ACKNOWLEDGE,
                        ShareAcknowledgeRequestData::new,
                        (message, request) -> of(request, queues).acknowledge(message, request)));
    }

    private static ShareConnection of(KafkaRequest request, Queues queues) {
        return request.connection().state(ShareConnection.class, connection -> new ShareConnection(queues));
    }

    private CompletableFuture<ShareFetchResponseData> fetch(ShareFetchRequestData message, KafkaRequest request) {
        if (Stream.concat(
                        message.topics().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .map(partition -> partition.partitionIndex()),
                        message.forgottenTopicsData().stream().flatMap(topic -> topic.partitions().stream()))
                .anyMatch(index -> index < 0)) {
            return CompletableFuture.completedFuture(new ShareFetchResponseData()
                    .setErrorCode(NEGATIVE.code(request))
                    .setErrorMessage(NEGATIVE.message()));
        }
        Map<TopicIdPartition, SentAcknowledgements> sent = new LinkedHashMap<>();
        Set<TopicIdPartition> listed = new LinkedHashSet<>();
        for (var topic : message.topics()) {
            for (var partition : topic.partitions()) {
                TopicIdPartition id = id(topic.topicId(), partition.partitionIndex());
                listed.add(id);
                partition
                        .acknowledgementBatches()
                        .forEach(batch -> sent.computeIfAbsent(
                                        id, first -> new SentAcknowledgements(id, message.isRenewAck()))
                                .add(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
            }
        }
        int epoch = message.shareSessionEpoch();
        boolean malformed = (epoch == OPEN && !sent.isEmpty())
                || (message.isRenewAck()
                        && (message.maxWaitMs() | message.minBytes() | message.maxBytes() | message.maxRecords()) != 0);
        AdminError refused = malformed
                ? AdminError.invalid(
                        "a request that opens a session cannot acknowledge, and one that renews locks cannot fetch")
                : enter(message.groupId(), message.memberId(), epoch, request);
        if (refused.failed()) {
            return CompletableFuture.completedFuture(new ShareFetchResponseData()
                    .setErrorCode(refused.code(request))
                    .setErrorMessage(refused.message()));
        }
        ShareSession open = Objects.requireNonNull(session);
        Request admitted = open.admit(request.caller(), true);
        CompletableFuture<Void> stored = submit(sent.values(), open, admitted, request);
        ShareResponses response = new ShareResponses(request, open.group());
        CompletableFuture<Void> fetched = new CompletableFuture<>();
        if (epoch == CLOSE) {
            close();
        } else {
            List<TopicIdPartition> forgotten = message.forgottenTopicsData().stream()
                    .flatMap(topic -> topic.partitions().stream().map(index -> id(topic.topicId(), index)))
                    .toList();
            forgotten.forEach(listed::remove);
            open.want(listed, forgotten);
        }
        if (epoch == OPEN) {
            listed.forEach(response::list);
        }
        if (epoch == CLOSE || message.maxRecords() <= 0 || open.wanted().isEmpty()) {
            fetched.complete(null);
        } else {
            Clock clock = request.loop().clock();
            // A shorter wait would return less than the minimum.
            long waitMs = message.minBytes() > 1
                    ? message.maxWaitMs()
                    : last.waitMs(message.maxWaitMs(), clock.monotonicMs());
            open.fetch(
                    admitted,
                    new Limit(message.maxRecords(), message.maxBytes(), message.shareAcquireMode() == 0),
                    message.minBytes(),
                    waitMs,
                    whole -> {
                        Fetched result = open.reduce(whole);
                        request.whenFinished(result.memory()::release);
                        admitted.transferred(result.bytes());
                        last.onFetched(result.parts(), clock.monotonicMs());
                        response.add(result);
                        fetched.complete(null);
                    });
            open.holdFetchUntil(stored);
        }
        return stored.thenCombine(fetched, (acknowledged, read) -> response.ofFetch(sent.values()));
    }

    private CompletableFuture<ShareAcknowledgeResponseData> acknowledge(
            ShareAcknowledgeRequestData message, KafkaRequest request) {
        int epoch = message.shareSessionEpoch();
        AdminError refused = epoch == OPEN
                ? new AdminError(Errors.INVALID_SHARE_SESSION_EPOCH, "only a fetch opens a session")
                : message.topics().stream()
                                .flatMap(topic -> topic.partitions().stream())
                                .anyMatch(partition -> partition.partitionIndex() < 0)
                        ? NEGATIVE
                        : enter(message.groupId(), message.memberId(), epoch, request);
        if (refused.failed()) {
            return CompletableFuture.completedFuture(new ShareAcknowledgeResponseData()
                    .setErrorCode(refused.code(request))
                    .setErrorMessage(refused.message()));
        }
        Map<TopicIdPartition, SentAcknowledgements> sent = new LinkedHashMap<>();
        for (var topic : message.topics()) {
            for (var partition : topic.partitions()) {
                TopicIdPartition id = id(topic.topicId(), partition.partitionIndex());
                partition
                        .acknowledgementBatches()
                        .forEach(batch -> sent.computeIfAbsent(
                                        id, first -> new SentAcknowledgements(id, message.isRenewAck()))
                                .add(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
            }
        }
        ShareSession open = Objects.requireNonNull(session);
        CompletableFuture<Void> stored = submit(sent.values(), open, open.admit(request.caller(), false), request);
        if (epoch == CLOSE) {
            close();
        }
        return stored.thenApply(done -> new ShareResponses(request, open.group()).ofAcknowledge(sent.values()));
    }

    private CompletableFuture<Void> submit(
            Collection<SentAcknowledgements> sent, ShareSession open, Request admitted, KafkaRequest request) {
        sent.forEach(last::onAcknowledged);
        return CompletableFuture.allOf(
                sent.stream().map(one -> one.submit(open, admitted, request)).toArray(CompletableFuture<?>[]::new));
    }

    /** Opens the session, or checks that the request is its next one. */
    private AdminError enter(@Nullable String group, @Nullable String member, int epoch, KafkaRequest request) {
        if (group == null || member == null || member.isEmpty() || member.length() > GroupLimits.NAME_CHARACTERS) {
            return AdminError.invalid("the request needs a group ID and a member ID");
        }
        if (Access.deniesGroup(request, RequestKind.FETCH, group)) {
            return new AdminError(Errors.GROUP_AUTHORIZATION_FAILED, null);
        }
        if (epoch == OPEN) {
            close();
            try {
                session = queues.open(group, workerId(member), request.loop());
            } catch (LograftException refused) {
                return new AdminError(Errors.INVALID_REQUEST, refused.getMessage());
            }
            memberId = member;
            last = new LastDelivery();
        } else if (session == null || !session.group().equals(group) || !memberId.equals(member)) {
            return new AdminError(Errors.SHARE_SESSION_NOT_FOUND, null);
        } else if (epoch != CLOSE && epoch != nextEpoch) {
            return new AdminError(Errors.INVALID_SHARE_SESSION_EPOCH, null);
        }
        nextEpoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        return AdminError.NONE;
    }

    private static long workerId(String member) {
        return UUID.nameUUIDFromBytes(member.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    }

    private static TopicIdPartition id(Uuid topic, int index) {

        return new TopicIdPartition(TopicRef.topicId(topic), index);
    }

    static Errors missing(TopicIdPartition id, KafkaRequest request) {
        return new TopicRef("", TopicRef.uuid(id.topicId()), true).missing(request, RequestKind.FETCH);
    }

    @Override
    public void close() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
