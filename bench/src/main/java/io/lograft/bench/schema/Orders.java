package io.lograft.bench.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.lograft.proto.v1.Schema;
import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.PlainJson;
import io.lograft.schema.model.DataType;
import io.lograft.schema.model.JsonText;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** A schema of ten fields in each language, and its records. */
final class Orders {
    private Orders() {}

    static Schema schema(SchemaType language, String name) {
        List<DataType.Field> fields = IntStream.range(0, 10)
                .mapToObj(i -> new DataType.Field(
                        "field" + i, DataType.of(i % 2 == 0 ? DataType.Kind.INT64 : DataType.Kind.STRING), false))
                .toList();
        return PlainJson.schema(language, DataType.struct(fields).with(DataType.Notes.NONE.withName(name)));
    }

    /** Five numbers and five random strings, which have about this many bytes together. */
    static JsonNode record(Random random, int bytes) {
        ObjectNode record = JsonText.MAPPER.createObjectNode();
        for (int i = 0; i < 10; i += 2) {
            byte[] text = new byte[Math.max(1, (bytes / 5 - 5) / 2)];
            random.nextBytes(text);
            record.put("field" + i, random.nextInt(1_000_000))
                    .put("field" + (i + 1), HexFormat.of().formatHex(text));
        }
        return record;
    }
}
