package io.lograft.features.registry.calls;

import static io.lograft.base.sim.Refusals.assertRefused;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Call;
import io.lograft.broker.request.RequestKind;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.CreateTopicResponse;
import io.lograft.proto.v1.Schema;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ValidationSwitchTest {
    private final TestRegistry registry = new TestRegistry();

    private final Schema unenforceable = TestRegistry.json("{'pattern':'('}");

    private void createTopic(String level) {
        Call<CreateTopicRequest, CreateTopicResponse> create = Call.async(
                Rpc.CREATE_TOPIC,
                RequestKind.CREATE_TOPIC,
                message -> List.of(),
                CreateTopicResponse.getDefaultInstance(),
                (message, request) -> {
                    registry.createTopic(message.getName(), message.getConfigsMap());
                    return completedFuture(CreateTopicResponse.getDefaultInstance());
                });
        registry.test.await(() -> registry.call(
                registry.calls.validationSwitch().guarded(create).as(Rpc.CREATE_TOPIC),
                CreateTopicRequest.newBuilder()
                        .setName("t")
                        .putConfigs("value.schema.validation", level)
                        .build()));
    }

    @Test
    void contentsAreNotValidatedUntilAnUnenforceableVersionIsDeleted() {
        assertRefused(ErrorCode.INVALID_SCHEMA, "", () -> registry.register("t-value", unenforceable));
        registry.importVersion("t-value", 1, unenforceable);
        assertRefused(ErrorCode.INVALID_CONFIG, "version 1 of subject 't-value'", () -> createTopic("content"));
        registry.delete("t-value");
        createTopic("content");
        assertNotNull(registry.view.image().topic("t"));
    }

    @Test
    void suchAVersionIsNotImportedWhileContentsAreValidated() {
        createTopic("content");
        assertRefused(ErrorCode.INVALID_SCHEMA, "", () -> registry.importVersion("t-value", 1, unenforceable));
        assertEquals(1, registry.importVersion("t-key", 1, unenforceable));
    }
}
