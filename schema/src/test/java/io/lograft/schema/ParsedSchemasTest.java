package io.lograft.schema;

import static io.lograft.proto.v1.SchemaType.SCHEMA_TYPE_JSON;
import static io.lograft.schema.TestSchemas.assertFails;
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
    void aSchemaThatWouldFillTheHeapIsRefused() {
        assertFails("bytes of memory", TestSchemas.json("{'allOf':[" + "{},".repeat(150_000) + "{}]}")::checkNew);
        String scope = "n".repeat(100_000);
        assertFails("full names", () -> TestSchemas.proto("package " + scope + ";" + "message M {}".repeat(1_000)));
        assertFails(
                "full names",
                () -> TestSchemas.avro("{'type':'record','name':'R','namespace':'" + scope + "','fields':["
                        + "{'name':'f','type':'R'},".repeat(1_000) + "{}]}"));
    }

    @Test
    void ofTwoTextsOfOneSizeTheOneWithManyValidatorsIsChargedMore() {
        assertEquals(2, readsOfTwoRounds("{'description':'" + "x".repeat(6_000) + "'}"));
        assertEquals(4, readsOfTwoRounds("{'allOf':[" + "{},".repeat(2_000) + "{}]}"));
    }
}
