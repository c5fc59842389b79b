package io.lograft.cli.apply;

import com.google.protobuf.Message;
import io.lograft.base.Address;
import io.lograft.base.CallHandler;
import io.lograft.base.CallType;
import io.lograft.base.Clock;
import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.Link;
import io.lograft.base.LinkHandler;
import io.lograft.base.LograftException;
import io.lograft.base.Net;
import io.lograft.base.StreamType;
import io.lograft.base.Timer;
import io.lograft.base.TopicId;
import io.lograft.base.real.SystemClock;
import io.lograft.base.real.SystemRng;
import io.lograft.client.Admin;
import io.lograft.client.LograftClient;
import io.lograft.client.core.WaitListener;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FeatureLevel;
import io.lograft.metadata.image.LevelRecords;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.metadata.op.AddPartitions;
import io.lograft.metadata.op.AlterConfig;
import io.lograft.metadata.op.AlterQuota;
import io.lograft.metadata.op.AlterUser;
import io.lograft.metadata.op.CreateAcls;
import io.lograft.metadata.op.CreateTopic;
import io.lograft.metadata.op.DeleteAcls;
import io.lograft.metadata.op.DeleteTopic;
import io.lograft.metadata.op.DescribeConfig;
import io.lograft.metadata.op.Outcome;
import io.lograft.metadata.op.TopicDescription;
import io.lograft.metadata.schema.AlterSchemaSettings;
import io.lograft.metadata.schema.DeleteSchemaVersions;
import io.lograft.metadata.schema.RegisterSchema;
import io.lograft.metadata.schema.Subjects;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.SchemaRegistration;
import io.lograft.proto.internal.v1.UserChange;
import io.lograft.proto.metadata.v1.BrokerChangeRecord;
import io.lograft.proto.metadata.v1.BrokerRegistrationRecord;
import io.lograft.proto.metadata.v1.Endpoint;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.metadata.v1.StoredVersion;
import io.lograft.proto.v1.AccessReason;
import io.lograft.proto.v1.AlterQuotaResponse;
import io.lograft.proto.v1.AlterSchemaSettingsResponse;
import io.lograft.proto.v1.AlterUserResponse;
import io.lograft.proto.v1.CheckAccessResponse;
import io.lograft.proto.v1.DeleteSchemaVersionsResponse;
import io.lograft.proto.v1.DescribeLinksResponse;
import io.lograft.proto.v1.DescribeTopicsResponse;
import io.lograft.proto.v1.ListAclsResponse;
import io.lograft.proto.v1.ListQuotasResponse;
import io.lograft.proto.v1.ListSchemaVersionsResponse;
import io.lograft.proto.v1.ListUsersResponse;
import io.lograft.proto.v1.Quota;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.RegisterSchemaResponse;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.proto.v1.WatchMetadataResponse;
import io.lograft.schema.Compatibility;
import io.lograft.schema.Resolved;
import io.lograft.schema.VersionSource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;

/** A cluster that is only the controller's operations on an image. Its client is answered on the caller's thread. */
final class MemoryCluster implements Net, EventLoop {
    private final Map<String, Function<Object, Object>> calls = new HashMap<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Clock clock = new SystemClock();
    private final Admin admin;
    private ClusterImage image = ClusterImage.EMPTY;
    private boolean running;
    /** The topics do not name these links, as with a node of 0.2.0. */
    DescribeLinksResponse links = DescribeLinksResponse.getDefaultInstance();

    MemoryCluster() {
        Endpoint endpoint = Endpoint.newBuilder().setHost("memory").setPort(1).build();
        commit(MetadataRecord.newBuilder().setFeatureLevel(LevelRecords.record(FeatureLevel.NEWEST)));
        commit(MetadataRecord.newBuilder()
                .setBrokerRegistration(BrokerRegistrationRecord.newBuilder()
                        .setBrokerId(1)
                        .setClientEndpoint(endpoint)
                        .setNodeEndpoint(endpoint)));
        commit(MetadataRecord.newBuilder()
                .setBrokerChange(BrokerChangeRecord.newBuilder().setBrokerId(1).setFenced(false)));
        serveTopics();
        serveSecurity();
        serveSchemas();
        admin = LograftClient.over(this, this, new SystemRng(), List.of(new Address("memory", 1)), WaitListener.NONE)
                .admin();
    }

    Admin admin() {
        return admin;
    }

    ClusterImage image() {
        return image;
    }

    private void commit(MetadataRecord.Builder record) {
        commit(new Decision<>(List.of(record.build()), Outcome.DONE));
    }

    private <R> R commit(Decision<MetadataRecord, R> decision) {
        image = image.apply(decision.records(), image.version() + 1, 1);
        return decision.reply();
    }

    @SuppressWarnings("unchecked") // The call's type names its request.
    private <Q, P> void serve(CallType<Q, P> type, Function<Q, P> call) {
        calls.put(type.name(), request -> call.apply((Q) request));
    }

    /** For a call that throws its refusals. */
    @SuppressWarnings("unchecked") // A message's builder builds its own type.
    private <Q, P extends Message> void serve(CallType<Q, P> type, P empty, Function<Q, P> call) {
        serve(type, request -> {
            try {
                return call.apply(request);
            } catch (LograftException refused) {
                var error = io.lograft.proto.v1.Error.newBuilder()
                        .setCodeValue(refused.code().number())
                        .setMessage(refused.getMessage());
                return (P) empty.toBuilder()
                        .setField(empty.getDescriptorForType().findFieldByName("error"), error.build())
                        .build();
            }
        });
    }

    private void serveTopics() {
        serve(
                Rpc.CREATE_TOPIC,
                request -> commit(CreateTopic.decide(
                        image, new CreateTopic.Request(request, new TopicId(1, image.version())), 0)));
        serve(Rpc.DESCRIBE_LINKS, request -> links);
        serve(Rpc.DELETE_TOPIC, request -> commit(DeleteTopic.decide(image, request, 0)));
        serve(Rpc.ADD_PARTITIONS, request -> commit(AddPartitions.decide(image, request, 0)));
        serve(Rpc.ALTER_CONFIG, request -> commit(AlterConfig.decide(image, request, 0)));
        serve(Rpc.DESCRIBE_CONFIG, request -> DescribeConfig.describe(image, request));
        serve(
                Rpc.DESCRIBE_TOPICS,
                request -> DescribeTopicsResponse.newBuilder()
                        .addAllTopics(image.topics().stream()
                                .map(TopicDescription::topic)
                                .toList())
                        .build());
    }

    private void serveSecurity() {
        serve(
                Rpc.CHECK_ACCESS,
                request -> CheckAccessResponse.newBuilder()
                        .setAllowed(true)
                        .setReason(AccessReason.ACCESS_REASON_SUPER_USER)
                        .setPrincipal("User:admin")
                        .build());
        serve(Rpc.CREATE_ACLS, request -> commit(CreateAcls.decide(image, request, 0)));
        serve(Rpc.DELETE_ACLS, request -> commit(DeleteAcls.decide(image, request, 0)));
        serve(
                Rpc.LIST_ACLS,
                request -> ListAclsResponse.newBuilder()
                        .addAllAcls(image.security().acls().stream().toList())
                        .build());
        serve(Rpc.ALTER_USER, AlterUserResponse.getDefaultInstance(), request -> {
            UserChange.Builder change =
                    UserChange.newBuilder().setRequest(request.toBuilder().clearPassword());
            if (!request.getDelete()) {
                change.addVerifiersBuilder().setMechanismValue(1);
            }
            require(commit(AlterUser.decide(image, change.build(), 0)));
            return AlterUserResponse.getDefaultInstance();
        });
        serve(Rpc.LIST_USERS, request -> {
            ListUsersResponse.Builder users = ListUsersResponse.newBuilder();
            image.security()
                    .users()
                    .keySet()
                    .forEach(name -> users.addUsersBuilder().setName(name));
            return users.build();
        });
        serve(Rpc.ALTER_QUOTA, AlterQuotaResponse.getDefaultInstance(), request -> {
            require(commit(AlterQuota.decide(image, request, 0)));
            return AlterQuotaResponse.getDefaultInstance();
        });
        serve(Rpc.LIST_QUOTAS, request -> {
            ListQuotasResponse.Builder quotas = ListQuotasResponse.newBuilder();
            image.security().quotas().forEach((entity, stored) -> {
                Quota.Builder quota = quotas.addQuotasBuilder().setEntity(entity);
                stored.getLimitsList().forEach(limit -> quota.putLimits(limit.getKey(), limit.getValue()));
            });
            return quotas.build();
        });
    }

    private static void require(Outcome outcome) {
        if (!outcome.done()) {
            throw new LograftException(outcome.code(), outcome.message());
        }
    }

    private void serveSchemas() {
        serve(Rpc.REGISTER_SCHEMA, RegisterSchemaResponse.getDefaultInstance(), this::register);
        serve(
                Rpc.DELETE_SCHEMA_VERSIONS,
                DeleteSchemaVersionsResponse.getDefaultInstance(),
                request -> commit(DeleteSchemaVersions.decide(image, request)));
        serve(
                Rpc.ALTER_SCHEMA_SETTINGS,
                AlterSchemaSettingsResponse.getDefaultInstance(),
                request -> commit(AlterSchemaSettings.decide(image, request)));
        serve(
                Rpc.DESCRIBE_SCHEMA_SETTINGS,
                request -> Subjects.describeSettings(image.schemas(), request, subject -> true));
        serve(
                Rpc.LIST_SCHEMA_VERSIONS,
                request -> ListSchemaVersionsResponse.newBuilder()
                        .addAllVersions(versions())
                        .build());
    }

    List<SchemaVersion> versions() {
        return image.schemas().subjects().values().stream()
                .flatMap(versions -> versions.values().stream())
                .map(version -> Subjects.describe(image.schemas(), version, true))
                .toList();
    }

    /** With a broker's checks. */
    private RegisterSchemaResponse register(RegisterSchemaRequest request) {
        SchemaImage schemas = image.schemas();
        VersionSource source = new Versions(versions());
        Resolved schema = Resolved.of(request.getSchema(), source);
        SchemaSettings settings = Subjects.effective(schemas, request.getSubject());
        SchemaRegistration registration = SchemaRegistration.newBuilder()
                .setRequest(request.toBuilder().setSchema(schema.toStore(settings.getNormalize())))
                .setFingerprint(schema.fingerprint())
                .addAllReferencedIds(schema.referencedIds())
                .build();
        var decision = RegisterSchema.decide(image, RegisterSchema.withBasis(schemas, registration));
        if (decision.reply().orElseThrow().getCreated() && !RegisterSchema.isImport(schemas, request)) {
            for (StoredVersion stored : Subjects.toCompare(schemas, request.getSubject())) {
                Resolved old = Resolved.of(schemas.schemas().get(stored.getId()).getSchema(), source);
                if (!Compatibility.problems(settings.getCompatibility(), schema, old, stored.getVersion())
                        .isEmpty()) {
                    throw new LograftException(ErrorCode.INCOMPATIBLE_SCHEMA, "the schema breaks the level");
                }
            }
        }
        return commit(decision).orElseThrow();
    }

    @Override
    @SuppressWarnings("unchecked") // As in serve.
    public <Q, P> void call(
            Address peer, CallType<Q, P> type, Q request, long timeoutMs, EventLoop loop, CallHandler<P> handler) {
        P reply = (P) calls.get(type.name()).apply(request);
        execute(() -> handler.onReply(reply));
    }

    @Override
    @SuppressWarnings("unchecked") // The client opens only the metadata's stream.
    public <Q, P> Link<Q> open(Address peer, StreamType<Q, P> type, LinkHandler<P> handler, EventLoop loop) {
        WatchMetadataResponse metadata = WatchMetadataResponse.newBuilder()
                .setComplete(true)
                .setClusterId("memory")
                .build();
        execute(() -> handler.onMessage((P) metadata));
        return new Link<>() {
            @Override
            public void send(Q message) {}

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void setReading(boolean reading) {}

            @Override
            public void close() {}

            @Override
            public void closeWithError(ErrorCode code, String message) {
                throw new AssertionError(message);
            }
        };
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (running) {
            return;
        }
        running = true;
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
        running = false;
    }

    /** Nothing times out. */
    @Override
    public Timer schedule(long delayMs, Runnable task) {
        return () -> {};
    }

    @Override
    public boolean inLoop() {
        return running;
    }

    @Override
    public Clock clock() {
        return clock;
    }
}
