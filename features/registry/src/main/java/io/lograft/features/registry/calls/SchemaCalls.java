package io.lograft.features.registry.calls;

import com.google.protobuf.Message;
import io.lograft.base.CallType;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.text.Values;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerChanges;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.schema.SchemaChanges;
import io.lograft.metadata.schema.Subjects;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.v1.AlterSchemaSettingsResponse;
import io.lograft.proto.v1.CheckSchemaResponse;
import io.lograft.proto.v1.DeleteSchemaVersionsResponse;
import io.lograft.proto.v1.DescribeSchemaSettingsResponse;
import io.lograft.proto.v1.GetSchemaRequest;
import io.lograft.proto.v1.GetSchemaResponse;
import io.lograft.proto.v1.GetSchemaVersionResponse;
import io.lograft.proto.v1.ListSchemaVersionsResponse;
import io.lograft.proto.v1.LookupSchemaResponse;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaResponse;
import io.lograft.schema.ParsedSchemas;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The table of the schema registry's calls. */
public final class SchemaCalls {
    private static final long CHANGE_LIMIT_MS = 20_000;
    private static final Worker AT_ONCE = Worker.on(Runnable::run);
    private static final Set<RequestKind> PARSING =
            Set.of(RequestKind.REGISTER_SCHEMA, RequestKind.LOOKUP_SCHEMA, RequestKind.CHECK_SCHEMA);

    private final ControllerChanges changes;
    private final MetadataView view;
    private final RegistryWork work;
    private final FairThreads threads;
    private final Worker planner;
    private final ParsedSchemas parsed;
    private final SchemaValidation validation;

    /** {@code planner} builds lists. */
    public SchemaCalls(ControllerChanges changes, MetadataView view, EventLoop planner, SchemaResources resources) {
        Barrier barrier = changes.barrier();
        this.changes = changes;
        this.view = view;
        this.work = new RegistryWork(view, barrier);
        this.threads = new FairThreads(resources.registry(), SchemaResources.REGISTRY_THREADS);
        this.planner = Worker.on(planner);
        this.parsed =
                new ParsedSchemas(new ImageSource(() -> view.image().schemas(), subject -> {}), resources.cacheBytes());
        this.validation = new SchemaValidation(view, barrier, parsed, resources);
    }

    public SchemaValidation validation() {
        return validation;
    }

    ValidationSwitch validationSwitch() {
        return new ValidationSwitch(view, parsed, threads);
    }

    public List<Call<?, ?>> calls() {
        return List.of(
                row(
                        Rpc.REGISTER_SCHEMA,
                        RequestKind.REGISTER_SCHEMA,
                        SchemaCalls::registered,
                        RegisterSchemaResponse.getDefaultInstance(),
                        (message, request) -> register(
                                message, request, request.loop().clock().monotonicMs() + CHANGE_LIMIT_MS)),
                row(
                        Rpc.LOOKUP_SCHEMA,
                        RequestKind.LOOKUP_SCHEMA,
                        message -> subject(message.getSubject()),
                        LookupSchemaResponse.getDefaultInstance(),
                        (message, request) -> read(worker(message.getSubject(), request), SchemaReads::lookup)
                                .apply(message, request)),
                row(
                        Rpc.CHECK_SCHEMA,
                        RequestKind.CHECK_SCHEMA,
                        message -> subject(message.getSubject()),
                        CheckSchemaResponse.getDefaultInstance(),
                        (message, request) -> read(worker(message.getSubject(), request), true, SchemaReads::check)
                                .apply(message, request)),
                row(
                        Rpc.GET_SCHEMA,
                        RequestKind.GET_SCHEMA,
                        message -> List.of(),
                        GetSchemaResponse.getDefaultInstance(),
                        this::get),
                row(
                        Rpc.GET_SCHEMA_VERSION,
                        RequestKind.GET_SCHEMA_VERSION,
                        message -> subject(message.getSubject()),
                        GetSchemaVersionResponse.getDefaultInstance(),
                        (message, request) -> read(
                                        message.getSerialized() ? worker(message.getSubject(), request) : AT_ONCE,
                                        SchemaReads::version)
                                .apply(message, request)),
                row(
                        Rpc.LIST_SCHEMA_VERSIONS,
                        RequestKind.LIST_SCHEMA_VERSIONS,
                        message -> message.hasSubject() ? subject(message.getSubject()) : List.of(),
                        ListSchemaVersionsResponse.getDefaultInstance(),
                        read(planner, SchemaReads::list)),
                row(
                        Rpc.DELETE_SCHEMA_VERSIONS,
                        RequestKind.DELETE_SCHEMA_VERSIONS,
                        message -> subject(message.getSubject()),
                        DeleteSchemaVersionsResponse.getDefaultInstance(),
                        (message, request) -> change(
                                        ControlRequest.newBuilder().setDeleteSchemaVersions(message), request)
                                .thenApply(ControlResponse::getDeleteSchemaVersions)),
                row(
                        Rpc.DESCRIBE_SCHEMA_SETTINGS,
                        RequestKind.DESCRIBE_SCHEMA_SETTINGS,
                        message -> message.getSubject().isEmpty() ? List.of() : subject(message.getSubject()),
                        DescribeSchemaSettingsResponse.getDefaultInstance(),
                        read(AT_ONCE, true, SchemaReads::settings)),
                row(
                        Rpc.ALTER_SCHEMA_SETTINGS,
                        RequestKind.ALTER_SCHEMA_SETTINGS,
                        message -> message.getSubject().isEmpty() ? Resource.cluster() : subject(message.getSubject()),
                        AlterSchemaSettingsResponse.getDefaultInstance(),
                        (message, request) -> change(
                                        ControlRequest.newBuilder().setAlterSchemaSettings(message), request)
                                .thenApply(ControlResponse::getAlterSchemaSettings)));
    }

    private <Q extends Message, P extends Message> Call<Q, P> row(
            CallType<Q, P> type,
            RequestKind kind,
            Function<Q, List<Resource>> resources,
            P empty,
            BiFunction<Q, Request, CompletableFuture<P>> call) {
        return Call.async(
                type,
                kind,
                resources,
                empty,
                work.bounded(call, PARSING.contains(kind) ? SchemaCalls::subjectOf : null));
    }

    private static String subjectOf(Message message) {
        return (String) message.getField(message.getDescriptorForType().findFieldByName("subject"));
    }

    private Worker worker(String subject, Request request) {
        return threads.of(subject, request.loop().clock());
    }

    private static List<Resource> subject(String name) {
        return Resource.topic(Subjects.topic(name));
    }

    /** IDs belong to the whole cluster. */
    private static List<Resource> registered(RegisterSchemaRequest message) {
        return Stream.concat(
                        subject(message.getSubject()).stream(),
                        Resource.cluster().stream().filter(cluster -> message.getId() > 0))
                .toList();
    }

    private <Q, P> BiFunction<Q, Request, CompletableFuture<P>> read(
            Worker worker, BiFunction<SchemaReads, Q, P> answer) {
        return read(worker, false, answer);
    }

    private <Q, P> BiFunction<Q, Request, CompletableFuture<P>> read(
            Worker worker, boolean onlyCurrent, BiFunction<SchemaReads, Q, P> answer) {
        return (message, request) -> work.run(
                worker,
                request.loop(),
                onlyCurrent,
                (image, checkpoint) ->
                        answer.apply(new SchemaReads(image.schemas(), request, parsed, checkpoint), message));
    }

    /** An ID never changes its meaning, so one that is found needs no barrier. */
    private CompletableFuture<GetSchemaResponse> get(GetSchemaRequest message, Request request) {
        Worker worker = message.getSerialized() ? worker("", request) : AT_ONCE;
        return worker.run(
                        checkpoint -> new SchemaReads(view.image().schemas(), request, parsed, checkpoint).get(message))
                .exceptionallyComposeAsync(
                        missing -> read(worker, SchemaReads::get).apply(message, request), request.loop());
    }

    private CompletableFuture<RegisterSchemaResponse> register(
            RegisterSchemaRequest message, Request request, long deadlineMs) {
        return work.run(
                        worker(message.getSubject(), request),
                        request.loop(),
                        (image, checkpoint) -> Registration.check(
                                image, message, new SchemaReads(image.schemas(), request, parsed, checkpoint)))
                .thenCompose(checked -> checked.known()
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() -> change(
                                        ControlRequest.newBuilder().setRegisterSchema(checked.request()), request)
                                .thenCompose(answer -> answer.hasRegisterSchema()
                                        // The controller may have seen this request twice; it must still be audited.
                                        ? CompletableFuture.completedFuture(answer.getRegisterSchema().toBuilder()
                                                .setCreated(true)
                                                .build())
                                        : registerAgain(message, request, deadlineMs))));
    }

    private CompletableFuture<RegisterSchemaResponse> registerAgain(
            RegisterSchemaRequest message, Request request, long deadlineMs) {
        if (request.loop().clock().monotonicMs() >= deadlineMs) {
            throw new LograftException(
                    ErrorCode.THROTTLED,
                    "subject " + Values.shown(message.getSubject())
                            + " keeps changing while the schema is checked; retry");
        }
        return register(message, request, deadlineMs);
    }

    /** Completes on the request's loop, once this node has the change. */
    private CompletableFuture<ControlResponse> change(ControlRequest.Builder change, Request request) {
        EventLoop loop = request.loop();
        // An older controller would call the request invalid.
        CompletableFuture<?> allowed = view.image().level().number() >= FeatureLevel.SCHEMAS
                ? CompletableFuture.allOf()
                : work.run(AT_ONCE, loop, (image, checkpoint) -> {
                    SchemaChanges.requireLevel(image);
                    return image;
                });
        return allowed.thenCompose(level -> changes.change(change, CHANGE_LIMIT_MS, loop));
    }
}
