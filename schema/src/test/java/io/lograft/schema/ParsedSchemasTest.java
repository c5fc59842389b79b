package io.lograft.schema;

import static io.lograft.proto.v1.SchemaType.SCHEMA_TYPE_JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ParsedSchemasTest {
    private final TestRegistry registry = new TestRegistry();

    private int readsOfTwoRounds(String text) {
        int before = registry.reads();
        registry.add("s", TestRegistry.schema(SCHEMA_TYPE_JSON, text));
        int id = registry.version("s", -1).getRegistered().getId();
        registry.add("s", TestRegistry.schema(SCHEMA_TYPE_JSON, text));
        ParsedSchemas cache = new ParsedSchemas(registry, 1 << 20);
        for (int i = 0; i < 4; i++) {
            cache.byId(id + i % 2);
        }
        return registry.reads() - before;
    }

    @Test
    void ofTwoTextsOfOneSizeTheOneWithManyValidatorsIsChargedMore() {
        assertEquals(2, readsOfTwoRounds("{'description':'" + "x".repeat(6_000) + "'}"));
        assertEquals(4, readsOfTwoRounds("{'allOf':[" + "{},".repeat(2_000) + "{}]}"));
    }
}
