package io.lograft.server.link;

import com.google.protobuf.Message;
import io.lograft.base.CallReply;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.base.Peer;
import io.lograft.broker.BrokerApi;
import io.lograft.broker.link.CheckedSource;
import io.lograft.broker.link.LinkedSubjects;
import io.lograft.broker.link.SchemaCopy;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.Listener;
import io.lograft.broker.request.Messages;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.AlterSchemaSettingsResponse;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaResponse;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Runs the copying of schemas on threads that may block, between a source's REST API and this broker's calls. */
record RegistryCopy(BrokerApi broker, EventLoop loop, Executor blocking) implements SchemaCopy, LocalRegistry {
    private static final Caller NODE = new Caller(new Peer("localhost:0", Peer.NODE), Listener.NODE, "lograft-link");

    @Override
    public CompletableFuture<?> check(Map<String, String> properties, LinkedSubjects local) {
        return run(() -> new SubjectRounds(this, blocking).check(RestSource.of(properties), local));
    }

    @Override
    public CompletableFuture<?> complete(Map<String, String> properties, LinkedSubjects local, Set<String> topics) {
        return run(() -> new SubjectRounds(this, blocking).complete(RestSource.of(properties), local, topics));
    }

    @Override
    public Rounds rounds() {
        SubjectRounds rounds = new SubjectRounds(this, blocking);
        return (properties, local) -> run(() -> rounds.next(RestSource.of(properties), local));
    }

    private CompletableFuture<?> run(Runnable work) {
        return CheckedSource.read(loop, () -> CompletableFuture.runAsync(work, blocking));
    }

    @Override
    public void register(RegisterSchemaRequest request) {
        call(Rpc.REGISTER_SCHEMA, request, RegisterSchemaResponse::getError);
    }

    @Override
    public void delete(DeleteSchemaVersionsRequest request) {
        call(Rpc.DELETE_SCHEMA_VERSIONS, request, DeleteSchemaVersionsResponse::getError);
    }

    @Override
    public void alter(AlterSchemaSettingsRequest request) {
        call(Rpc.ALTER_SCHEMA_SETTINGS, request, AlterSchemaSettingsResponse::getError);
    }

    private <Q extends Message, P extends Message> void call(CallType<Q, P> type, Q request, Function<P, Error> error) {
        CompletableFuture<P> result = new CompletableFuture<>();
        loop.execute(() -> broker.call(NODE, type, request, loop, new CallReply<P>() {
            @Override
            public void reply(P response) {
                if (Messages.code(error.apply(response)) == ErrorCode.NONE) {
                    result.complete(response);
                } else {
                    fail(
                            Messages.code(error.apply(response)),
                            error.apply(response).getMessage());
                }
            }

            @Override
            public void fail(ErrorCode code, String message) {
                result.completeExceptionally(new LograftException(code, message));
            }
        }));
        try {
            result.orTimeout(1, TimeUnit.MINUTES).join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof TimeoutException
                    ? new LograftException(
                            ErrorCode.TIMED_OUT, "this cluster's schema registry did not respond within a minute")
                    : LoopFutures.expected(failure);
        }
    }
}
