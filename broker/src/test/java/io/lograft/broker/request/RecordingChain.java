package io.lograft.broker.request;

import com.google.protobuf.Message;
import io.lograft.base.ErrorCode;
import io.lograft.base.Peer;
import io.lograft.broker.memory.NodeMemory;
import java.util.ArrayList;
import java.util.List;

/** A request chain that lists what it audits and measures. */
public final class RecordingChain implements Audit, RequestListener {
    public static final Caller ALICE = new Caller(new Peer("/10.0.0.1:1", "alice"), Listener.DEFAULT, "");

    public final List<String> events = new ArrayList<>();
    public final RequestChain chain;

    /** Each of its memory pools has 4,000 bytes. */
    public RecordingChain(Authorizer authorizer, Quotas quotas) {
        chain = new RequestChain(authorizer, quotas, new NodeMemory(4_000, 4_000, 4_000, 4_000), this, this);
    }

    public static Authorizer denying(Resource... resources) {
        return (caller, kind, resource) -> !List.of(resources).contains(resource);
    }

    /** As a node that cannot decide yet. */
    public static Authorizer refusingWith(ErrorCode code) {
        return new Authorizer() {
            @Override
            public boolean allows(Caller caller, RequestKind kind, Resource resource) {
                return false;
            }

            @Override
            public Refusal refusal(Caller caller, RequestKind kind, Resource resource) {
                return new Refusal(code, "");
            }
        };
    }

    @Override
    public void onDenied(Caller caller, RequestKind kind, Resource resource) {
        events.add("audit denial");
    }

    @Override
    public void onAnswered(Request request, Message message, Message response, ErrorCode outcome) {
        events.add("audit " + outcome);
    }

    @Override
    public void onAnswered(RequestKind kind, long latencyNs, ErrorCode error) {
        events.add("measure " + error);
    }

    @Override
    public void onBytes(RequestKind kind, long bytes) {
        events.add("measure " + bytes + " bytes");
    }
}
