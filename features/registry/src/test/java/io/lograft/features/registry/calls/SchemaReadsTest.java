package io.lograft.features.registry.calls;

import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.broker.request.Resource;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.GetSchemaRequest;
import io.lograft.proto.v1.ListSchemaVersionsRequest;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaReference;
import io.lograft.proto.v1.SchemaVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SchemaReadsTest {
    private final TestRegistry registry = new TestRegistry();

    private final int id = registry.register("secret-value", TestRegistry.json("{'type':'string'}"));

    private int get(int wanted) {
        return registry.await(
                        Rpc.GET_SCHEMA,
                        GetSchemaRequest.newBuilder().setId(wanted).build())
                .getRegistered()
                .getId();
    }

    @Test
    void anIdNeedsARightToAnySubjectThatHasItAndListsOmitTheOthers() {
        registry.denied.add(new Resource.Topic("secret"));
        assertRefused(ErrorCode.NOT_ALLOWED, "grant it Describe", () -> get(id));
        registry.register("open-key", TestRegistry.json("{'type':'string'}"));
        assertEquals(id, get(id));
        assertEquals(
                List.of("open-key"),
                registry
                        .await(Rpc.LIST_SCHEMA_VERSIONS, ListSchemaVersionsRequest.getDefaultInstance())
                        .getVersionsList()
                        .stream()
                        .map(SchemaVersion::getSubject)
                        .toList());
    }

    @Test
    void aSchemaMayReferenceOnlyWhatItsCallerCanRead() {
        registry.denied.add(new Resource.Topic("secret"));
        Schema referring = TestRegistry.json("{'$ref':'s'}").toBuilder()
                .addReferences(SchemaReference.newBuilder()
                        .setName("s")
                        .setSubject("secret-value")
                        .setVersion(1))
                .build();
        assertRefused(
                ErrorCode.NOT_ALLOWED,
                "Describe on the topic 'secret'",
                () -> registry.register("open-value", referring));
    }

    @Test
    void anImportNeedsARightToTheCluster() {
        registry.denied.add(new Resource.Cluster());
        assertRefused(
                ErrorCode.NOT_ALLOWED, "", () -> registry.importVersion("open-value", 9, TestRegistry.avro("int")));
    }

    @Test
    void withoutAControllerKnownIdsAreServedAndNoneIsCalledUnknown() {
        assertRefused(ErrorCode.UNKNOWN_SCHEMA, "ID 99", () -> get(99));
        registry.hasController = false;
        assertEquals(id, get(id));
        assertRefused(ErrorCode.NO_CONTROLLER, "cannot confirm", () -> get(99));
    }
}
