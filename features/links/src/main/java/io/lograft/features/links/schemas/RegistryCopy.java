package io.lograft.features.links.schemas;

import com.google.protobuf.Message;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.LoopFutures;
import io.lograft.features.api.FeatureHost;
import io.lograft.features.links.copy.CheckedSource;
import io.lograft.features.links.copy.LinkedSubjects;
import io.lograft.features.links.copy.SchemaCopy;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.RegisterSchemaRequest;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs the copying of schemas on threads that may block, between a source's REST API and this broker's calls. */
public record RegistryCopy(FeatureHost broker, Executor blocking) implements SchemaCopy, LocalRegistry {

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
        return CheckedSource.read(broker.core().background().loop(), () -> CompletableFuture.runAsync(work, blocking));
    }

    @Override
    public void register(RegisterSchemaRequest request) {
        call(Rpc.REGISTER_SCHEMA, request);
    }

    @Override
    public void delete(DeleteSchemaVersionsRequest request) {
        call(Rpc.DELETE_SCHEMA_VERSIONS, request);
    }

    @Override
    public void alter(AlterSchemaSettingsRequest request) {
        call(Rpc.ALTER_SCHEMA_SETTINGS, request);
    }

    private <Q extends Message, P extends Message> void call(CallType<Q, P> type, Q request) {
        try {
            broker.call("lograft-link", type, request)
                    .orTimeout(1, TimeUnit.MINUTES)
                    .join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof TimeoutException
                    ? new LograftException(
                            ErrorCode.TIMED_OUT, "this cluster's schema registry did not respond within a minute")
                    : LoopFutures.expected(failure);
        }
    }
}
