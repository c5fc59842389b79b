package io.lograft.cli.schema;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.cli.output.Json;
import io.lograft.proto.v1.RegisteredSchema;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaVersion;
import io.lograft.schema.SchemaJson;
import io.lograft.schema.model.JsonText;
import java.io.IOException;

/** Versions as JSON. */
final class SchemaReport {
    private SchemaReport() {}

    /** The schema's text and references are left out if the version lacks them. */
    static ObjectNode json(SchemaVersion version) {
        ObjectNode json = JsonText.MAPPER
                .createObjectNode()
                .put("subject", version.getSubject())
                .put("version", version.getVersion());
        json.setAll(json(version.getRegistered()));
        return json.put("deleted", version.getDeleted());
    }

    static ObjectNode json(RegisteredSchema registered) {
        Schema schema = registered.getSchema();
        ObjectNode json = JsonText.MAPPER
                .createObjectNode()
                .put("id", registered.getId())
                .put("guid", registered.getGuid())
                .put("schemaType", SchemaJson.name(schema.getType()));
        return schema.getText().isEmpty() ? json : SchemaJson.write(schema, json);
    }

    static void print(Object json) throws IOException {
        Json.print(System.out, out -> JsonText.MAPPER.writeValue(out, json));
    }
}
