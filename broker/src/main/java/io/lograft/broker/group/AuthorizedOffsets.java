package io.lograft.broker.group;

import io.lograft.base.ErrorCode;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Refusal;
import io.lograft.broker.request.Request;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.RefusedOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The offsets of a commit, split by whether the caller may read their topics. */
@NullMarked
record AuthorizedOffsets(List<GroupOffset> allowed, List<RefusedOffset> denied) {
    static AuthorizedOffsets of(List<GroupOffset> offsets, Request request) {
        Map<TopicId, Optional<Refusal>> refusals = new HashMap<>();
        AuthorizedOffsets split = new AuthorizedOffsets(new ArrayList<>(), new ArrayList<>());
        for (GroupOffset offset : offsets) {
            refusals.computeIfAbsent(offset.id().topicId(), absent -> Optional.ofNullable(request.refusal(offset.id())))
                    .ifPresentOrElse(
                            refusal -> split.denied.add(refused(offset.id(), refusal)),
                            () -> split.allowed.add(offset));
        }
        return split;
    }

    /** A topic that this node does not know cannot be authorized. Its code is the one that the coordinator would give. */
    private static RefusedOffset refused(TopicIdPartition id, Refusal refusal) {
        return new RefusedOffset(
                id, refusal.code().refreshMetadata() ? ErrorCode.UNKNOWN_TOPIC : refusal.code(), refusal.message());
    }

    /** Commits the allowed offsets, and adds the denied ones to the reply. */
    void commit(
            BiConsumer<List<GroupOffset>, GroupReply<List<RefusedOffset>>> commit,
            GroupReply<List<RefusedOffset>> reply) {
        if (allowed.isEmpty() && !denied.isEmpty()) {
            reply.onReply(denied);
            return;
        }
        commit.accept(allowed, new GroupReply<>() {
            @Override
            public void onReply(List<RefusedOffset> refused) {
                reply.onReply(Stream.concat(denied.stream(), refused.stream()).toList());
            }

            @Override
            public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                reply.onError(error, message, coordinator);
            }
        });
    }
}
