package io.lograft.broker.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.base.sim.SimNode;
import io.lograft.base.sim.SimScheduler;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.RecordingChain;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.dataplane.api.group.GroupReply;
import io.lograft.dataplane.api.group.RefusedOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AuthorizedOffsetsTest {
    private static final TopicId SECRET = new TopicId(2, 2);
    private static final GroupOffset OPEN = offset(new TopicId(1, 1), 0);

    private final EventLoop loop = new SimNode(new SimScheduler(1), "node").newLoop("data");
    private final RecordingChain denying =
            new RecordingChain(RecordingChain.denying(new Resource.TopicById(SECRET)), Quotas.UNLIMITED);
    private final List<List<GroupOffset>> commits = new ArrayList<>();

    private static GroupOffset offset(TopicId topic, int partition) {
        return new GroupOffset(new TopicIdPartition(topic, partition), 10, 0, "", 0);
    }

    /** The errors of a commit whose coordinator refuses each offset as INVALID_REQUEST. */
    private List<ErrorCode> commit(RecordingChain recording, GroupOffset... offsets) {
        Request request = recording.chain.admit(RecordingChain.ALICE, RequestKind.COMMIT_OFFSETS, List.of(), 0, loop);
        List<ErrorCode> errors = new ArrayList<>();
        AuthorizedOffsets.of(List.of(offsets), request)
                .commit(
                        (allowed, reply) -> {
                            commits.add(allowed);
                            reply.onReply(allowed.stream()
                                    .map(offset -> new RefusedOffset(offset.id(), ErrorCode.INVALID_REQUEST, ""))
                                    .toList());
                        },
                        new GroupReply<>() {
                            @Override
                            public void onReply(List<RefusedOffset> refused) {
                                refused.forEach(offset -> errors.add(offset.error()));
                            }

                            @Override
                            public void onError(ErrorCode error, String message, LeaderHint coordinator) {
                                throw new AssertionError(error);
                            }
                        });
        return errors;
    }

    @Test
    void deniedOffsetsJoinTheCoordinatorsRefusalsAndAreAuditedOncePerTopic() {
        assertEquals(
                List.of(ErrorCode.NOT_ALLOWED, ErrorCode.NOT_ALLOWED, ErrorCode.INVALID_REQUEST),
                commit(denying, offset(SECRET, 0), OPEN, offset(SECRET, 1)));
        assertEquals(List.of(List.of(OPEN)), commits);
        assertEquals(List.of("audit denial"), denying.events);
    }

    @Test
    void theCoordinatorSeesAnEmptyCommitButNotOneThatIsWhollyDenied() {
        assertEquals(List.of(ErrorCode.NOT_ALLOWED), commit(denying, offset(SECRET, 0)));
        assertEquals(List.of(), commits);
        assertEquals(List.of(), commit(denying));
        assertEquals(List.of(List.of()), commits);
    }

    @Test
    void aTopicIdThatTheNodeDoesNotKnowIsAnUnknownTopic() {
        assertEquals(
                List.of(ErrorCode.UNKNOWN_TOPIC),
                commit(new RecordingChain(RecordingChain.refusingWith(ErrorCode.NOT_LEADER), Quotas.UNLIMITED), OPEN));
    }
}
