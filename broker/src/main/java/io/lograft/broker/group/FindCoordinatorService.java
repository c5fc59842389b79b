package io.lograft.broker.group;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.TopicIdPartition;
import io.lograft.broker.metadata.InternalTopicCreation;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Hints;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Request;
import io.lograft.dataplane.api.LeaderHint;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.GroupNames;
import io.lograft.proto.v1.FindCoordinatorRequest;
import io.lograft.proto.v1.FindCoordinatorResponse;

/**
 * Says who coordinates a group, from this node's metadata. Where no group ever was, it first has the controller create the
 * topic on which groups live; several nodes may do so at once. Thread-safe.
 */
final class FindCoordinatorService implements Handler<FindCoordinatorRequest, FindCoordinatorResponse> {
    private final InternalTopicCreation topics;
    private final CoordinatorHints hints;

    FindCoordinatorService(InternalTopicCreation topics, CoordinatorHints hints) {
        this.topics = topics;
        this.hints = hints;
    }

    @Override
    public void handle(FindCoordinatorRequest request, Request context, CallReply<FindCoordinatorResponse> reply) {
        EventLoop loop = context.loop();
        Answer answer = new Answer(request.getGroup(), context, reply);
        String invalid = request.getAnyName() ? null : GroupNames.refusal(request.getGroup());
        if (invalid != null) {
            answer.refuse(ErrorCode.INVALID_GROUP, invalid);
        } else if (hints.home(request.getGroup()) == null) {
            topics.create(GroupCoordinator.TOPIC, loop, answer::send, answer::refuse);
        } else {
            answer.send();
        }
    }

    /** One call on its way, perhaps by way of the controller. */
    private final class Answer {
        private final String group;
        private final Request context;
        private final CallReply<FindCoordinatorResponse> reply;

        private Answer(String group, Request context, CallReply<FindCoordinatorResponse> reply) {
            this.group = group;
            this.context = context;
            this.reply = reply;
        }

        private void send() {
            TopicIdPartition home = hints.home(group);
            if (home == null) {
                refuse(
                        ErrorCode.NOT_READY,
                        "this node's metadata does not include " + GroupCoordinator.TOPIC + " yet; retry");
                return;
            }
            LeaderHint coordinator =
                    hints.best(group, LeaderHint.UNKNOWN, context.caller().listener());
            if (coordinator.clientAddress() == null) {
                refuse(
                        ErrorCode.NO_LEADER,
                        "partition " + home.partition() + " of " + GroupCoordinator.TOPIC + ", which stores group '"
                                + group
                                + "', has no leader at the moment; retry, and if that does not help start the"
                                + " brokers that have its replicas");
                return;
            }
            answer(FindCoordinatorResponse.newBuilder().setCoordinator(Hints.message(coordinator)));
        }

        private void refuse(ErrorCode code, String message) {
            answer(FindCoordinatorResponse.newBuilder().setError(Messages.error(code, message)));
        }

        private void answer(FindCoordinatorResponse.Builder response) {
            reply.reply(response.build());
        }
    }
}
