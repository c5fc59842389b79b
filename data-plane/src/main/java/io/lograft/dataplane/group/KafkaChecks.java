package io.lograft.dataplane.group;

import io.lograft.dataplane.api.group.GroupSubscription;
import io.lograft.dataplane.api.group.KafkaTimeouts;
import io.lograft.dataplane.api.group.MemberError;
import io.lograft.dataplane.api.group.MemberRequest;
import io.lograft.dataplane.api.group.MemberRequest.Commit;
import io.lograft.dataplane.api.group.MemberRequest.ConsumerHeartbeat;
import io.lograft.dataplane.api.group.MemberRequest.FetchOffsets;
import io.lograft.dataplane.api.group.MemberRequest.Join;
import io.lograft.dataplane.api.group.MemberRequest.Protocol;
import io.lograft.dataplane.api.group.MemberRequest.Settings;
import io.lograft.dataplane.api.group.MemberResult;
import io.lograft.dataplane.api.group.MemberStart;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Validates Kafka's requests, independently of the group's state. Pure. */
@NullMarked
final class KafkaChecks {
    private static final int PROTOCOLS_MAX = 100;
    private static final int UTF8_BYTES_PER_CHARACTER_MAX = 3;

    /** The removal of many members must fit one batch. */
    private static final int MEMBER_ID_CHARACTERS_MAX = 255;

    private KafkaChecks() {}

    static <T> MemberResult<T> check(MemberRequest<T> request, KafkaTimeouts timeouts) {
        boolean offsetsOnly = request instanceof Commit || request instanceof FetchOffsets;
        if (!fitsResponse(request.group()) || (request.group().isEmpty() && !offsetsOnly)) {
            return MemberResult.refused(MemberError.INVALID_GROUP_ID, "the group ID must be 1 to 32767 bytes of UTF-8");
        }
        if (request instanceof Join join) {
            return MemberResult.status(join(join, timeouts));
        }
        if (request instanceof MemberRequest.ShareHeartbeat share) {
            return member(
                    share.memberId(),
                    share.topics(),
                    Stream.of(share.clientId(), Objects.requireNonNullElse(share.rack(), "")));
        }
        return request instanceof ConsumerHeartbeat heartbeat
                ? heartbeat(heartbeat)
                : MemberResult.status(MemberError.NONE);
    }

    private static MemberError join(Join request, KafkaTimeouts timeouts) {
        MemberStart start = request.start();
        if (start.sessionTimeoutMs() < timeouts.sessionMinMs() || start.sessionTimeoutMs() > timeouts.sessionMaxMs()) {
            return MemberError.INVALID_SESSION_TIMEOUT;
        }
        Stream<String> stored = Stream.concat(
                Stream.of(start.instanceId(), start.clientId(), request.protocolType()),
                request.protocols().stream().map(Protocol::name));
        return request.protocols().size() <= PROTOCOLS_MAX && stored.allMatch(KafkaChecks::fitsResponse)
                ? MemberError.NONE
                : MemberError.INVALID_REQUEST;
    }

    private static <T> MemberResult<T> heartbeat(ConsumerHeartbeat request) {
        Settings settings = request.settings();
        MemberResult<T> member = member(
                request.member().memberId(),
                settings.topics(),
                Stream.of(
                        request.member().instanceId(),
                        request.clientId(),
                        Objects.requireNonNullElse(settings.rack(), "")));
        String pattern = settings.pattern();
        String problem = member.failed() || pattern == null || pattern.isEmpty()
                ? null
                : MemberChecks.subscription(new GroupSubscription(List.of(), pattern));
        return problem == null ? member : MemberResult.refused(MemberError.INVALID_REGULAR_EXPRESSION, problem);
    }

    private static <T> MemberResult<T> member(String memberId, @Nullable List<String> topics, Stream<String> otherIds) {
        if (!fitsResponse(memberId) || !otherIds.allMatch(KafkaChecks::fitsResponse)) {
            return MemberResult.refused(
                    MemberError.INVALID_REQUEST, "member, instance, client and rack IDs must be valid UTF-8");
        }
        if (memberId.length() > MEMBER_ID_CHARACTERS_MAX) {
            return MemberResult.refused(
                    MemberError.INVALID_REQUEST,
                    "the member ID has " + memberId.length() + " characters; use at most " + MEMBER_ID_CHARACTERS_MAX);
        }

        String problem = topics == null || topics.isEmpty()
                ? null
                : MemberChecks.subscription(new GroupSubscription(topics, ""));
        return problem == null
                ? MemberResult.status(MemberError.NONE)
                : MemberResult.refused(MemberError.INVALID_REQUEST, problem);
    }

    /** Invalid UTF-8 grows when it is decoded. Once stored, it would break the responses to other clients. */
    private static boolean fitsResponse(String text) {
        return text.length() <= Short.MAX_VALUE / UTF8_BYTES_PER_CHARACTER_MAX
                || text.getBytes(StandardCharsets.UTF_8).length <= Short.MAX_VALUE;
    }
}
