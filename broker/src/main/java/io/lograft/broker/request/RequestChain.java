package io.lograft.broker.request;

import com.google.protobuf.Message;
import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.broker.memory.NodeMemory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps of every request, whatever its protocol. Thread-safe.
 *
 * <ol>
 *   <li>Authorize the caller for each resource.
 *   <li>Count the request against the caller's quota.
 *   <li>Budget: requests that carry records reserve them in {@link #memory}. The transport has charged the message itself.
 *   <li>Execute.
 *   <li>Audit, and record the outcome in the metrics.
 * </ol>
 */
public record RequestChain(
        Authorizer authorizer, Quotas quotas, NodeMemory memory, Audit audit, RequestListener listener) {
    /** Runs the first two steps. The caller must check {@link Request#refusal} before it executes. */
    public Request admit(Caller caller, RequestKind kind, List<Resource> resources, long recordBytes, EventLoop loop) {
        return new Request(caller, kind, loop, this, check(caller, kind, resources, recordBytes));
    }

    /** As {@link #admit}, without the quota. */
    public Request admitUncounted(Caller caller, RequestKind kind, Resource resource, EventLoop loop) {
        return new Request(caller, kind, loop, this, authorize(caller, kind, resource));
    }

    private @Nullable Refusal check(Caller caller, RequestKind kind, List<Resource> resources, long recordBytes) {
        for (Resource resource : resources) {
            Refusal denied = authorize(caller, kind, resource);
            if (denied != null) {
                return denied;
            }
        }
        return quotas.admit(caller, kind, recordBytes)
                ? null
                : new Refusal(
                        ErrorCode.THROTTLED,
                        "principal '" + caller.peer().principal() + "' is over its quota for " + kind
                                + "; retry later");
    }

    /** The first step alone. Returns null if the caller is allowed. */
    public @Nullable Refusal authorize(Caller caller, RequestKind kind, Resource resource) {
        if (authorizer.allows(caller, kind, resource)) {
            return null;
        }
        Refusal refusal = authorizer.refusal(caller, kind, resource);
        if (refusal.code() == ErrorCode.NOT_ALLOWED) {
            audit.onDenied(caller, kind, resource);
        }
        return refusal;
    }

    /** Runs all steps for a call with one response. On {@code loop}; the reply comes on any thread. */
    public <Q extends Message, P extends Message> void run(
            Call<Q, P> call, Caller caller, Q message, EventLoop loop, CallReply<P> reply) {
        Request request = admit(caller, call.kind(), call.resources().apply(message), 0, loop);
        CallReply<P> audited = new CallReply<>() {
            @Override
            public void reply(P response) {
                ErrorCode outcome = Messages.code(call.error().apply(response));
                audit.onAnswered(request, message, response, outcome);
                request.answered(outcome);
                reply.reply(response);
            }

            @Override
            public void fail(ErrorCode code, String text) {
                request.answered(code);
                reply.fail(code, text);
            }
        };
        Refusal refusal = request.refusal();
        if (refusal != null) {
            audited.fail(refusal.code(), refusal.message());
            return;
        }
        quotas.onCall(caller, message);
        call.handler().handle(message, request, audited);
    }
}
