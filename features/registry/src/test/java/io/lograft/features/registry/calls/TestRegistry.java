package io.lograft.features.registry.calls;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Message;
import io.lograft.base.CallReply;
import io.lograft.base.CallType;
import io.lograft.base.Decision;
import io.lograft.base.ErrorCode;
import io.lograft.base.EventLoop;
import io.lograft.base.LograftException;
import io.lograft.base.TopicId;
import io.lograft.base.sim.TestLoop;
import io.lograft.broker.metadata.Barrier;
import io.lograft.broker.metadata.ControllerChanges;
import io.lograft.broker.metadata.MetadataView;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.Messages;
import io.lograft.broker.request.Quotas;
import io.lograft.broker.request.RecordingChain;
import io.lograft.broker.request.Request;
import io.lograft.broker.request.RequestChain;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.features.api.RestAccess;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.schema.AlterSchemaSettings;
import io.lograft.metadata.schema.DeleteSchemaVersions;
import io.lograft.metadata.schema.RegisterSchema;
import io.lograft.metadata.schema.SchemaChanges;
import io.lograft.metadata.session.ControlHandler;
import io.lograft.metadata.sim.TestCluster;
import io.lograft.proto.Rpc;
import io.lograft.proto.internal.v1.ControlRequest;
import io.lograft.proto.internal.v1.ControlResponse;
import io.lograft.proto.metadata.v1.MetadataRecord;
import io.lograft.proto.v1.DeleteSchemaVersionsRequest;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The registry's calls on one broker, with the controller's real decisions. */
public final class TestRegistry implements RestAccess {
    public final TestLoop test = new TestLoop();
    public final Set<Resource> denied = new HashSet<>();
    public boolean hasController = true;

    final TestCluster metadata = TestCluster.ofBrokers(1);
    final MetadataView view = new MetadataView(test.loop);
    final Barrier barrier = new Barrier(this::control, view);
    final SchemaCalls calls = new SchemaCalls(
            new ControllerChanges(this::control, barrier), view, test.loop, SchemaResources.on(test.loop));
    private final RequestChain chain =
            new RecordingChain((caller, kind, resource) -> !denied.contains(resource), Quotas.UNLIMITED).chain;

    public TestRegistry() {
        publish();
    }

    /** Avro's text for a type such as int. */
    static Schema avro(String type) {
        return Schema.newBuilder()
                .setType(SchemaType.SCHEMA_TYPE_AVRO)
                .setText('"' + type + '"')
                .build();
    }

    static Schema json(String text) {
        return Schema.newBuilder()
                .setType(SchemaType.SCHEMA_TYPE_JSON)
                .setText(text.replace('\'', '"'))
                .build();
    }

    void publish() {
        view.publish(ImageDelta.between(view.image(), metadata.image()));
    }

    TopicId createTopic(String name, Map<String, String> settings) {
        TopicId id = metadata.createTopic(name, 1, 1, settings);
        publish();
        return id;
    }

    private void control(ControlRequest request, long timeoutMs, EventLoop loop, ControlHandler handler) {
        loop.execute(() -> {
            if (!hasController) {
                handler.onFailure(ErrorCode.NO_CONTROLLER, "no controller responds");
                return;
            }
            ControlResponse.Builder response = ControlResponse.newBuilder();
            if (!request.hasBarrier()) {
                var decision = decide(request);
                metadata.apply(decision.records());
                decision.reply().accept(response);
            }
            publish();
            handler.onReply(response.build());
        });
    }

    private Decision<MetadataRecord, Consumer<ControlResponse.Builder>> decide(ControlRequest request) {
        ClusterImage image = metadata.image();
        if (request.hasRegisterSchema()) {
            return SchemaChanges.answer(
                    RegisterSchema::decide,
                    image,
                    request.getRegisterSchema(),
                    (response, reply) -> reply.ifPresent(response::setRegisterSchema));
        }
        return request.hasDeleteSchemaVersions()
                ? SchemaChanges.answer(
                        DeleteSchemaVersions::decide,
                        image,
                        request.getDeleteSchemaVersions(),
                        ControlResponse.Builder::setDeleteSchemaVersions)
                : SchemaChanges.answer(
                        AlterSchemaSettings::decide,
                        image,
                        request.getAlterSchemaSettings(),
                        ControlResponse.Builder::setAlterSchemaSettings);
    }

    Request admit(RequestKind kind, List<Resource> resources, EventLoop loop) {
        return chain.admit(RecordingChain.ALICE, kind, resources, 0, loop);
    }

    @Override
    public <Q extends Message, P extends Message> CompletableFuture<P> call(CallType<Q, P> type, Q request) {
        return call(
                calls.calls().stream()
                        .filter(row -> row.type().equals(type))
                        .findFirst()
                        .orElseThrow()
                        .as(type),
                request);
    }

    <Q extends Message, P extends Message> CompletableFuture<P> call(Call<Q, P> call, Q message) {
        Request request = admit(call.kind(), call.resources().apply(message), test.loop);
        if (request.refusal() != null) {
            return failedFuture(new LograftException(
                    request.refusal().code(), request.refusal().message()));
        }
        CompletableFuture<P> result = new CompletableFuture<>();
        call.handler().handle(message, request, new CallReply<>() {
            @Override
            public void reply(P response) {
                var error = call.error().apply(response);
                if (error.getCodeValue() == 0) {
                    result.complete(response);
                } else {
                    fail(Messages.code(error), error.getMessage());
                }
            }

            @Override
            public void fail(ErrorCode code, String text) {
                result.completeExceptionally(new LograftException(code, text));
            }
        });
        return result;
    }

    @Override
    public void hold(long bytes) {
        assertTrue(bytes >= 0);
    }

    <Q extends Message, P extends Message> P await(CallType<Q, P> type, Q request) {
        return test.await(() -> call(type, request));
    }

    int register(String subject, Schema schema) {
        return register(RegisterSchemaRequest.newBuilder().setSubject(subject).setSchema(schema));
    }

    int register(RegisterSchemaRequest.Builder request) {
        return await(Rpc.REGISTER_SCHEMA, request.build())
                .getVersion()
                .getRegistered()
                .getId();
    }

    int importVersion(String subject, int id, Schema schema) {
        return register(RegisterSchemaRequest.newBuilder()
                .setSubject(subject)
                .setSchema(schema)
                .setImported(true)
                .setId(id));
    }

    void delete(String subject) {
        await(
                Rpc.DELETE_SCHEMA_VERSIONS,
                DeleteSchemaVersionsRequest.newBuilder().setSubject(subject).build());
    }
}
