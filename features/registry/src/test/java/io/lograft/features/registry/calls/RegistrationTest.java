package io.lograft.features.registry.calls;

import static io.lograft.base.sim.Refusals.assertRefused;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.lograft.base.ErrorCode;
import io.lograft.base.LoopFutures;
import io.lograft.metadata.image.SchemaImage;
import io.lograft.proto.Rpc;
import io.lograft.proto.v1.AlterSchemaSettingsRequest;
import io.lograft.proto.v1.RegisterSchemaRequest;
import io.lograft.proto.v1.SchemaCompatibility;
import io.lograft.proto.v1.SchemaSettings;
import io.lograft.schema.ParsedSchemas;
import io.lograft.schema.Resolved;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RegistrationTest {
    private final TestRegistry registry = new TestRegistry();

    private int register(String type) {
        return registry.register("t-value", TestRegistry.avro(type));
    }

    private void setLevel(SchemaCompatibility level) {
        registry.await(
                Rpc.ALTER_SCHEMA_SETTINGS,
                AlterSchemaSettingsRequest.newBuilder()
                        .setSet(SchemaSettings.newBuilder().setCompatibility(level))
                        .build());
    }

    @Test
    void schemasWithOneNormalizedFormShareAnId() {
        assertEquals(
                registry.register("a", TestRegistry.json("{'type':'string','title':'t'}")),
                registry.register("b", TestRegistry.json("{ 'title':'t', 'type':'string' }")));
    }

    @Test
    void aNewSchemaMustReadTheLatestVersionUnlessItIsImported() {
        assertEquals(List.of(1, 2), List.of(register("int"), register("long")));
        assertRefused(ErrorCode.INCOMPATIBLE_SCHEMA, "BACKWARD", () -> register("string"));
        assertEquals(1, register("int"), "an existing version is not checked again");
        assertEquals(9, registry.importVersion("t-value", 9, TestRegistry.avro("string")));
    }

    @Test
    void onlyATransitiveLevelComparesOlderVersions() {
        setLevel(SchemaCompatibility.SCHEMA_COMPATIBILITY_NONE);
        register("string");
        register("int");
        setLevel(SchemaCompatibility.SCHEMA_COMPATIBILITY_BACKWARD_TRANSITIVE);
        assertRefused(ErrorCode.INCOMPATIBLE_SCHEMA, "BACKWARD_TRANSITIVE", () -> register("long"));
        setLevel(SchemaCompatibility.SCHEMA_COMPATIBILITY_BACKWARD);
        assertEquals(3, register("long"));
    }

    @Test
    void aConcurrentVersionIsComparedToo() {
        assertRefused(
                ErrorCode.INCOMPATIBLE_SCHEMA,
                "t-value",
                () -> registry.test.await(() -> LoopFutures.each(
                        List.of("int", "string"),
                        2,
                        type -> registry.call(
                                Rpc.REGISTER_SCHEMA,
                                RegisterSchemaRequest.newBuilder()
                                        .setSubject("t-value")
                                        .setSchema(TestRegistry.avro(type))
                                        .build()))));
        assertEquals(1, registry.view.image().schemas().versions("t-value").size());
    }

    @Test
    void aComparisonEndsAfterTenSeconds() {
        register("int");
        SchemaImage image = registry.view.image().schemas();
        ImageSource source = new ImageSource(() -> image, subject -> {});
        CompatibilityCheck slow = new CompatibilityCheck(
                SchemaCompatibility.SCHEMA_COMPATIBILITY_BACKWARD_TRANSITIVE,
                new ParsedSchemas(source, 1 << 20),
                registry.test.loop.clock(),
                () -> registry.test.scheduler.runFor(11_000));
        assertRefused(
                ErrorCode.SCHEMA_CHANGE_REFUSED,
                "of 2 versions",
                () -> slow.problems(
                        Resolved.of(TestRegistry.avro("long"), source),
                        Collections.nCopies(2, image.versions("t-value").get(1))));
    }
}
