package io.lograft.gateway;

import io.lograft.base.CallAcceptor;
import io.lograft.base.CallReply;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Peer;
import io.lograft.proto.v1.PublishRequest;
import io.lograft.proto.v1.PublishResponse;

/** Accepts publishes. Thread-safe. */
final class PublishService implements CallAcceptor<PublishRequest, PublishResponse> {
    private final Gateway gateway;
    private final PublishCall.Node node;

    PublishService(Gateway gateway, PublishCall.Node node) {
        this.node = node;
        this.gateway = gateway;
    }

    @Override
    public void accept(PublishRequest request, Peer peer, EventLoop loop, CallReply<PublishResponse> reply) {
        String malformed = malformed(request);
        if (malformed != null) {
            reply.fail(ErrorCode.INVALID_REQUEST, malformed);
            return;
        }
        new PublishCall(gateway, node, peer, gateway.of(loop, peer), request, reply).start();
    }

    private static String malformed(PublishRequest request) {
        String timeout = timeout(request.getTimeoutMs());
        if (timeout != null) {
            return timeout;
        }
        if (request.hasProducer()) {
            if (CheckedPublish.isNeeded(request.getRecordsList())) {
                return CheckedPublish.notWith("a producer");
            }
            String problem = SequencedPlan.malformed(request.getProducer());
            if (problem != null) {
                return "producer is not a state that OpenProducer or Publish returned: " + problem
                        + "; pass the returned value unchanged, or open another producer";
            }
        }
        return recordCount(request.getRecordsCount());
    }

    /** Why a request with this timeout_ms is refused; null if it is not. */
    static String timeout(int unsignedMs) {
        long timeoutMs = Integer.toUnsignedLong(unsignedMs);
        return timeoutMs <= GatewayLimits.TIMEOUT_MAX_MS
                ? null
                : "timeout_ms is " + timeoutMs + "; allowed: 1.." + GatewayLimits.TIMEOUT_MAX_MS + ", 0 for "
                        + GatewayLimits.TIMEOUT_DEFAULT_MS;
    }

    /** Why a request with so many records is refused; null if it is not. */
    static String recordCount(int count) {
        return count >= 1 && count <= GatewayLimits.RECORDS_MAX
                ? null
                : "the request has " + count + " records; allowed: 1.." + GatewayLimits.RECORDS_MAX;
    }
}
