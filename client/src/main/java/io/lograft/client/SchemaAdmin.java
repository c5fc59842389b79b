package io.lograft.client;

import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.client.core.AdminCalls;
import io.lograft.client.core.Failures;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.AlterSchemaSettingsResponse;
import io.lograft.proto.v1.CheckSchemaRequest;
import io.lograft.proto.v1.CheckSchemaResponse;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.DeleteSchemaVersionsResponse;
import io.lograft.proto.v1.DescribeSchemaSettingsRequest;
import io.lograft.proto.v1.DescribeSchemaSettingsResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.GetSchemaRequest;
import io.lograft.proto.v1.GetSchemaResponse;
import io.lograft.proto.v1.GetSchemaVersionRequest;
import io.lograft.proto.v1.GetSchemaVersionResponse;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.proto.v1.ListSchemaVersionsResponse;
import io.lograft.proto.v1.LookupSchemaRequest;
import io.lograft.proto.v1.LookupSchemaResponse;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaResponse;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Uses the schema registry, with the messages of {@code schema.proto}. Calls are retried as those of {@link Admin} are. Futures fail with
 * {@link LograftException} and complete on the client's thread. Thread-safe.
 */
@NullMarked
public final class SchemaAdmin {
    private final AdminCalls calls;
    private final long timeoutMs;

    SchemaAdmin(AdminCalls calls, long timeoutMs) {
        this.calls = calls;
        this.timeoutMs = timeoutMs;
    }

    /** Adds a version, unless the subject has the schema already. */
    public CompletableFuture<SchemaVersion> register(String subject, Schema schema) {
        return register(RegisterSchemaRequest.newBuilder()
                        .setSubject(subject)
                        .setSchema(schema)
                        .build())
                .thenApply(RegisterSchemaResponse::getVersion);
    }

    public CompletableFuture<RegisterSchemaResponse> register(RegisterSchemaRequest request) {
        return call(Rpc.REGISTER_SCHEMA, request, RegisterSchemaResponse::getError, true);
    }

    public CompletableFuture<LookupSchemaResponse> lookup(LookupSchemaRequest request) {
        return call(Rpc.LOOKUP_SCHEMA, request, LookupSchemaResponse::getError, false);
    }

    public CompletableFuture<CheckSchemaResponse> check(CheckSchemaRequest request) {
        return call(Rpc.CHECK_SCHEMA, request, CheckSchemaResponse::getError, false);
    }

    public CompletableFuture<GetSchemaResponse> get(GetSchemaRequest request) {
        return call(Rpc.GET_SCHEMA, request, GetSchemaResponse::getError, false);
    }

    public CompletableFuture<GetSchemaVersionResponse> getVersion(GetSchemaVersionRequest request) {
        return call(Rpc.GET_SCHEMA_VERSION, request, GetSchemaVersionResponse::getError, false);
    }

    public CompletableFuture<DescribeSchemaSettingsResponse> describeSettings(DescribeSchemaSettingsRequest request) {
        return call(Rpc.DESCRIBE_SCHEMA_SETTINGS, request, DescribeSchemaSettingsResponse::getError, false);
    }

    public CompletableFuture<AlterSchemaSettingsResponse> alterSettings(AlterSchemaSettingsRequest request) {
        return call(Rpc.ALTER_SCHEMA_SETTINGS, request, AlterSchemaSettingsResponse::getError, true);
    }

    /** The latest version is first resolved to its number, so that a retry cannot delete a second one. */
    public CompletableFuture<DeleteSchemaVersionsResponse> delete(DeleteSchemaVersionsRequest request) {
        if (request.getVersion() >= 0) {
            return calls.call(
                            Rpc.DELETE_SCHEMA_VERSIONS,
                            request,
                            DeleteSchemaVersionsResponse::getError,
                            true,
                            timeoutMs)
                    .thenApply(answer -> {
                        ErrorCode code = Failures.code(answer.reply().getError());
                        if (answer.doubted() && code != ErrorCode.NONE) {
                            throw new LograftException(
                                    ErrorCode.UNKNOWN_OUTCOME,
                                    "an earlier attempt may have succeeded: "
                                            + answer.reply().getError().getMessage());
                        }
                        Failures.check(answer.reply().getError());
                        return answer.reply();
                    });
        }
        return getVersion(GetSchemaVersionRequest.newBuilder()
                        .setSubject(request.getSubject())
                        .setIncludeDeleted(request.getPermanent())
                        .build())
                .thenCompose(latest -> delete(request.toBuilder()
                        .setVersion(latest.getVersion().getVersion())
                        .build()));
    }

    /** All pages. */
    public CompletableFuture<List<SchemaVersion>> list(ListSchemaVersionsRequest request) {
        return list(request, new ArrayList<>());
    }

    private CompletableFuture<List<SchemaVersion>> list(ListSchemaVersionsRequest request, List<SchemaVersion> all) {
        return call(Rpc.LIST_SCHEMA_VERSIONS, request, ListSchemaVersionsResponse::getError, false)
                .thenCompose(page -> {
                    all.addAll(page.getVersionsList());
                    if (!page.getMore()) {
                        return CompletableFuture.completedFuture(all);
                    }
                    SchemaVersion last = all.get(all.size() - 1);
                    return list(
                            request.toBuilder()
                                    .setAfter(SchemaReference.newBuilder()
                                            .setSubject(last.getSubject())
                                            .setVersion(last.getVersion()))
                                    .build(),
                            all);
                });
    }

    private <Q, P> CompletableFuture<P> call(CallType<Q, P> type, Q request, Function<P, Error> error, boolean change) {
        return calls.call(type, request, error, change, timeoutMs).thenApply(answer -> {
            Failures.check(error.apply(answer.reply()));
            return answer.reply();
        });
    }
}
