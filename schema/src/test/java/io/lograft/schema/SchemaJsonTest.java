package io.lograft.schema;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.lograft.schema.model.JsonText;
import org.junit.jupiter.api.Test;

class SchemaJsonTest {
    private static void check(String property) {
        SchemaJson.refuseDataContract(JsonText.record("{\"metadata\":{\"properties\":{\"" + property + "\":\"2\"}}}"));
    }

    @Test
    void aReferencesVersionDoesNotWrapAround() {
        TestSchemas.assertFails(
                "the version is 4294967297",
                () -> SchemaJson.read(
                        JsonText.record("{\"schema\":\"{}\",\"references\":[{\"version\":4294967297}]}")));
    }

    @Test
    void theVersionThatConfluentRecordsIsNoDataContract() {
        assertDoesNotThrow(() -> check("confluent:version"));
        TestSchemas.assertFails("has metadata", () -> check("owner"));
    }
}
