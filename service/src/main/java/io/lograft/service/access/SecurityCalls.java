package io.lograft.service.access;

import com.google.protobuf.ByteString;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Closed;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.real.SystemClock;
import io.lograft.client.core.Failures;
import io.lograft.client.grpc.GrpcNet;
import io.lograft.client.grpc.MethodTable;
import io.lograft.client.grpc.NettyLoops;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.CheckAccessRequest;
import io.lograft.proto.v1.CheckAccessResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.ListUsersRequest;
import io.lograft.proto.v1.ListUsersResponse;
import io.lograft.security.ClientSecurity;
import io.lograft.service.access.AccessFailure.Kind;
import io.lograft.service.command.CommandConfig;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Asks the cluster's security service, and keeps the answers for half a second. All callers share the connections. Methods block, and
 * throw {@link AccessFailure}. Thread-safe.
 */
public final class SecurityCalls implements AutoCloseable {
    private static final Logger LOG = LogManager.getLogger(SecurityCalls.class);
    private static final long ANSWER_AGE_MAX_NS = 500_000_000;
    private static final int ANSWERS_MAX = 10_000;
    private static final int CONCURRENT_MAX = 64;
    private static final int ATTEMPTS_MIN = 3;
    private static final long ATTEMPT_MS = 5_000;

    private final List<Address> nodes;
    private final NettyLoops loops;
    private final GrpcNet net;
    private final Map<Query, CompletableFuture<?>> answers = new HashMap<>();
    private long clearedNs = System.nanoTime();
    private volatile int answeringNode;

    /** {@code authorization} is empty for the login of the connection. */
    private record Query(String authorization, Object request) {}

    /** Whom a check is about: the sender of the header, or else the principal or the certificate that the service names. */
    record Caller(String authorization, String principal, ByteString certificateChain, ByteString forwarderChain) {
        static Caller withHeader(String authorization) {
            return new Caller(authorization, "", ByteString.EMPTY, ByteString.EMPTY);
        }

        static Caller withCertificate(byte[] chain) {
            return new Caller("", "certificate", ByteString.copyFrom(chain), ByteString.EMPTY);
        }

        /** The cluster refuses it unless the forwarder is a node. */
        static Caller forwardedByNode(byte[] chain, byte[] forwarder) {
            return new Caller("", "forwarded certificate", ByteString.copyFrom(chain), ByteString.copyFrom(forwarder));
        }
    }

    public SecurityCalls(String bootstrapServers, ClientSecurity security) {
        nodes = CommandConfig.addresses(bootstrapServers);
        loops = new NettyLoops("access", 1, new SystemClock(), LOG::error);
        net = new GrpcNet(loops, MethodTable.ofPublicApi(), "lograft-service", security);
    }

    /** Those of the rights that the principal lacks. Needs Describe on the cluster. */
    public List<Right> lacking(String principal, Collection<Right> rights) {
        return lacking(new Caller("", principal, ByteString.EMPTY, ByteString.EMPTY), rights);
    }

    /** Whether the principal is a user with a password. Needs Describe on the cluster. */
    public boolean hasPassword(String principal) {
        return await(ask("", Rpc.LIST_USERS, ListUsersRequest.getDefaultInstance(), ListUsersResponse::getError))
                .getUsersList()
                .stream()
                .anyMatch(user -> principal.equals("User:" + user.getName()));
    }

    /** The response has the caller's names. */
    CheckAccessResponse identify(Caller caller) {
        return await(check(caller, Right.ALTER_CLUSTER));
    }

    List<Right> lacking(Caller caller, Collection<Right> rights) {
        List<Right> all = List.copyOf(rights);
        List<Right> lacking = new ArrayList<>();
        for (int start = 0; start < all.size(); start += CONCURRENT_MAX) {
            List<CompletableFuture<CheckAccessResponse>> checks =
                    all.subList(start, Math.min(all.size(), start + CONCURRENT_MAX)).stream()
                            .map(right -> check(caller, right))
                            .toList();
            for (int i = 0; i < checks.size(); i++) {
                if (!await(checks.get(i)).getAllowed()) {
                    lacking.add(all.get(start + i));
                }
            }
        }
        return lacking;
    }

    private CompletableFuture<CheckAccessResponse> check(Caller caller, Right right) {
        CheckAccessRequest request = right.request(caller.principal()).toBuilder()
                .setCertificateChain(caller.certificateChain())
                .setForwarderChain(caller.forwarderChain())
                .build();
        return ask(caller.authorization(), Rpc.CHECK_ACCESS, request, CheckAccessResponse::getError);
    }

    @SuppressWarnings("unchecked") // A request's type determines that of its response.
    private synchronized <Q, P> CompletableFuture<P> ask(
            String authorization, CallType<Q, P> type, Q request, Function<P, Error> error) {
        if (System.nanoTime() - clearedNs > ANSWER_AGE_MAX_NS || answers.size() >= ANSWERS_MAX) {
            answers.clear();
            clearedNs = System.nanoTime();
        }
        return (CompletableFuture<P>) answers.computeIfAbsent(new Query(authorization, request), unused -> {
            Net caller = authorization.isEmpty() ? net : net.withAuthorization(authorization);
            Attempts<Q, P> attempts = new Attempts<>(caller, type, request, error);
            attempts.send();
            return attempts.result;
        });
    }

    private static <T> T await(CompletableFuture<T> answer) {
        try {
            return answer.join();
        } catch (CompletionException failed) {
            throw explain(Failures.of(failed));
        }
    }

    private static AccessFailure explain(LograftException failure) {
        String why = String.valueOf(failure.getMessage());
        // A TLS failure has the same code, but concerns the service's own connection.
        if (failure.code() == ErrorCode.UNAUTHENTICATED && !why.startsWith("TLS failed")) {
            return new AccessFailure(Kind.UNAUTHENTICATED, "the cluster refused the login: " + why);
        }
        return switch (failure.code()) {
            case THROTTLED -> new AccessFailure(Kind.THROTTLED, why);
            case NOT_ALLOWED, INVALID_REQUEST -> new AccessFailure(Kind.DENIED, why);
            default ->
                new AccessFailure(
                        Kind.UNAVAILABLE,
                        "the service cannot check rights with the cluster: " + why + "; see `lograft cluster health`");
        };
    }

    @Override
    public void close() {
        net.close();
        loops.close();
    }

    /** Tries the nodes in turn, beginning with the one that answered last. */
    private final class Attempts<Q, P> implements CallHandler<P> {
        private final CompletableFuture<P> result = new CompletableFuture<>();
        private final Net caller;
        private final CallType<Q, P> type;
        private final Q request;
        private final Function<P, Error> error;
        private int node = answeringNode;
        private int failures;

        Attempts(Net caller, CallType<Q, P> type, Q request, Function<P, Error> error) {
            this.caller = caller;
            this.type = type;
            this.request = request;
            this.error = error;
        }

        void send() {
            caller.call(nodes.get(node), type, request, ATTEMPT_MS, loops.all().get(0), this);
        }

        @Override
        public void onReply(P reply) {
            if (Failures.code(error.apply(reply)) != ErrorCode.NONE) {
                fail(Failures.of(error.apply(reply)));
                return;
            }
            answeringNode = node;
            result.complete(reply);
        }

        @Override
        public void onFailure(Closed cause) {
            fail(Failures.of(cause));
        }

        private void fail(LograftException failure) {
            // Another node would let a caller continue guessing passwords.
            boolean retry = failure.code().retriable() && failure.code() != ErrorCode.THROTTLED;
            if (!retry || ++failures >= Math.max(ATTEMPTS_MIN, nodes.size())) {
                result.completeExceptionally(failure);
                return;
            }
            node = (node + 1) % nodes.size();
            send();
        }
    }
}
