package io.lograft.broker.partition;

import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.metadata.ControllerAccess;
import io.lograft.broker.request.Handler;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Request;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.proto.internal.v1.AllocateProducerIdsRequest;
import io.lograft.proto.internal.v1.AllocateProducerIdsResponse;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.v1.InitProducerRequest;
import io.lograft.proto.v1.InitProducerResponse;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Hands out producer ids from a block that the controller gave this node, and asks for the next block when it is used
 * up. Owned by the loop given at construction; requests change over to it.
 */
public final class InitProducerService implements Handler<InitProducerRequest, InitProducerResponse> {
    private static final int BLOCK = 1_000;
    private static final int WAITING_MAX = 10_000;
    private static final long TIMEOUT_MS = 5_000;
    private static final long RENEWAL_TIMEOUT_MS = 500;

    /** A block is replaced at this age, because a log that evicted many producers may refuse all ids of old blocks. */
    private static final long BLOCK_AGE_MS_MAX = 10_000;

    private final ControllerAccess controller;
    private final EventLoop owner;

    private final ArrayDeque<Consumer<InitProducerResponse>> waiting = new ArrayDeque<>();
    private long next;
    private long end;
    private boolean asking;
    private long blockReceivedMs;

    public InitProducerService(ControllerAccess controller, EventLoop owner) {
        this.controller = controller;
        this.owner = owner;
    }

    @Override
    public void handle(InitProducerRequest request, Request context, CallReply<InitProducerResponse> reply) {

        allocate(reply::reply);
    }

    /** From any thread; answers on the owner's. */
    public void allocate(Consumer<InitProducerResponse> answer) {
        owner.run(() -> take(answer));
    }

    private void take(Consumer<InitProducerResponse> answer) {
        if (waiting.size() == WAITING_MAX) {
            answer.accept(refusal(ErrorCode.THROTTLED, WAITING_MAX + " producers wait for an id; retry"));
            return;
        }
        waiting.add(answer);
        serve();
    }

    private void serve() {
        boolean stale = owner.clock().monotonicMs() - blockReceivedMs > BLOCK_AGE_MS_MAX;
        while (!stale && !waiting.isEmpty() && next < end) {
            waiting.poll()
                    .accept(InitProducerResponse.newBuilder()
                            .setProducerId(next++)
                            .build());
        }
        if (!waiting.isEmpty() && !asking) {
            ask();
        }
    }

    private void ask() {
        asking = true;
        ControlRequest request = ControlRequest.newBuilder()
                .setAllocateProducerIds(AllocateProducerIdsRequest.newBuilder().setCount(BLOCK))
                .build();
        controller.ask(request, next < end ? RENEWAL_TIMEOUT_MS : TIMEOUT_MS, owner, new ControlHandler() {
            @Override
            public void onReply(ControlResponse reply) {
                asking = false;
                if (reply.hasError() || !reply.hasAllocateProducerIds()) {
                    onNoBlock(Messages.code(reply.getError()), reply.getError().getMessage());
                    return;
                }
                AllocateProducerIdsResponse block = reply.getAllocateProducerIds();
                blockReceivedMs = owner.clock().monotonicMs();
                next = block.getFirst();
                end = next + block.getCount();
                serve();
            }

            @Override
            public void onFailure(ErrorCode code, String message) {
                asking = false;
                // Ids that were handed out and lost are never used; there are enough of them.
                onNoBlock(ErrorCode.NO_CONTROLLER, message);
            }
        });
    }

    private void onNoBlock(ErrorCode code, String message) {
        if (next < end) {
            // Without a controller, the old block is better than none.
            blockReceivedMs = owner.clock().monotonicMs();
            serve();
            return;
        }
        ErrorCode shown = code == ErrorCode.NONE ? ErrorCode.UNKNOWN : code;
        for (Consumer<InitProducerResponse> answer = waiting.poll(); answer != null; answer = waiting.poll()) {
            answer.accept(refusal(shown, message));
        }
    }

    private static InitProducerResponse refusal(ErrorCode code, String message) {
        return InitProducerResponse.newBuilder()
                .setError(Messages.error(code, message))
                .setProducerId(-1)
                .build();
    }
}
