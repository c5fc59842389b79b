package io.lograft.server.link;

import com.google.protobuf.Message;
import io.lograft.base.CallReply;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.Peer;
import io.lograft.base.text.Values;
import io.lograft.broker.BrokerApi;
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
import io.lograft.proto.v1.DescribeSchemaSettingsRequest;
import io.lograft.proto.v1.DescribeSchemaSettingsResponse;
import io.lograft.proto.v1.Error;
import io.lograft.proto.v1.RegisterSchemaResponse;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.security.ClientSecurity;
import io.lograft.security.Credentials;
import io.lograft.serde.OtherRegistry;
import io.lograft.serde.RestRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Imports the versions of a source's registry that this cluster lacks, with their IDs, and follows soft deletions and settings. */
record RegistryCopy(BrokerApi broker, EventLoop loop, Executor blocking) implements SchemaCopy {
    private static final Caller NODE = new Caller(new Peer("localhost:0", Peer.NODE), Listener.NODE, "lograft-link");

    /** Only an ID that is taken can conflict. Versions with references can be judged only once these are copied. */
    @Override
    public CompletableFuture<?> check(Map<String, String> properties, LinkedSubjects local) {
        return withSource(
                properties,
                source -> LocalVersions.of(source, local).stream()
                        .filter(version -> local.image()
                                .schemas()
                                .schemas()
                                .containsKey(version.getRegistered().getId()))
                        .filter(version -> version.getRegistered().getSchema().getReferencesList().stream()
                                .allMatch(reference -> local.image()
                                        .schemas()
                                        .versions(reference.getSubject())
                                        .containsKey(reference.getVersion())))
                        .forEach(version -> register(version, true)));
    }

    @Override
    public CompletableFuture<?> copy(Map<String, String> properties, LinkedSubjects local) {
        return withSource(properties, source -> follow(source, local));
    }

    private CompletableFuture<?> withSource(Map<String, String> properties, Consumer<OtherRegistry> action) {
        return CompletableFuture.runAsync(
                () -> {
                    OtherRegistry source = read(properties);
                    action.accept(source);
                    requireDefaultContext(source);
                },
                blocking);
    }

    private static OtherRegistry read(Map<String, String> properties) {
        String[] login = properties.getOrDefault(LOGIN, "").split(":", 2);
        return OtherRegistry.read(
                new RestRegistry(
                        properties.getOrDefault(URL, ""),
                        trusting(properties.get(TRUSTED)),
                        login.length == 2 ? Credentials.password(login[0], login[1]) : null),
                false);
    }

    private static @Nullable SSLContext trusting(@Nullable String certificates) {
        return certificates == null
                ? null
                : Objects.requireNonNull(ClientSecurity.fromProperties(Map.of(
                                        "security.protocol",
                                        "SSL",
                                        "ssl.truststore.type",
                                        "PEM",
                                        "ssl.truststore.certificates",
                                        certificates))
                                .tls())
                        .context();
    }

    private void follow(OtherRegistry source, LinkedSubjects local) {
        List<LograftException> refusals = new ArrayList<>();
        List<SchemaVersion> deleted = new ArrayList<>();
        for (SchemaVersion version : LocalVersions.of(source, local)) {
            attempt(refusals, () -> {
                if (!register(version, false).getDeleted()
                        && version.getDeleted()
                        && local.isFollowed(version.getSubject())) {
                    deleted.add(0, version);
                }
            });
        }
        deleted.forEach(version -> attempt(refusals, () -> delete(version)));
        source.settings()
                .forEach((subject, wanted) ->
                        attempt(refusals, () -> configure(subject, wanted, local.isFollowed(subject))));

        if (!refusals.isEmpty()) {
            throw refusals.get(0);
        }
    }

    /** One subject's refusal holds up no other. */
    private static void attempt(List<LograftException> refusals, Runnable change) {
        try {
            change.run();
        } catch (CompletionException failure) {
            if (!(failure.getCause() instanceof LograftException refused)
                    || refused.code().retriable()) {
                throw failure;
            }
            refusals.add(refused);
        }
    }

    private SchemaVersion register(SchemaVersion version, boolean validateOnly) {
        return call(
                        Rpc.REGISTER_SCHEMA,
                        OtherRegistry.request(version)
                                .setValidateOnly(validateOnly)
                                .build(),
                        RegisterSchemaResponse::getError,
                        version.getSubject())
                .getVersion();
    }

    private void delete(SchemaVersion version) {
        call(
                Rpc.DELETE_SCHEMA_VERSIONS,
                DeleteSchemaVersionsRequest.newBuilder()
                        .setSubject(version.getSubject())
                        .setVersion(version.getVersion())
                        .build(),
                DeleteSchemaVersionsResponse::getError,
                version.getSubject());
    }

    private void configure(String subject, SchemaSettings wanted, boolean replaces) {
        SchemaSettings own = call(
                        Rpc.DESCRIBE_SCHEMA_SETTINGS,
                        DescribeSchemaSettingsRequest.newBuilder()
                                .setSubject(subject)
                                .build(),
                        DescribeSchemaSettingsResponse::getError,
                        subject)
                .getOwn();
        if ((replaces || own.equals(SchemaSettings.getDefaultInstance()))
                && !own.toBuilder().mergeFrom(wanted).build().equals(own)) {
            call(
                    Rpc.ALTER_SCHEMA_SETTINGS,
                    AlterSchemaSettingsRequest.newBuilder()
                            .setSubject(subject)
                            .setSet(wanted)
                            .build(),
                    AlterSchemaSettingsResponse::getError,
                    subject);
        }
    }

    private static void requireDefaultContext(OtherRegistry source) {
        if (!source.skipped().isEmpty()) {
            throw new LograftException(
                    ErrorCode.LINK_REFUSED,
                    "subjects in other contexts, such as "
                            + Values.shown(source.skipped().get(0))
                            + ", cannot be copied; register their schemas under plain names");
        }
    }

    private <Q extends Message, P extends Message> P call(
            CallType<Q, P> type, Q request, Function<P, Error> error, String subject) {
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
                result.completeExceptionally(
                        new LograftException(code, "subject " + Values.shown(subject) + ": " + message));
            }
        }));
        return result.orTimeout(1, TimeUnit.MINUTES).join();
    }
}
