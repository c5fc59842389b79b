package io.lograft.sql.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lograft.proto.v1.SchemaType;
import io.lograft.schema.Frame;
import io.lograft.schema.PlainJson;
import io.lograft.schema.Resolved;
import io.lograft.schema.model.JsonText;
import io.lograft.schema.model.ParsedSchema;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.RecordType;
import io.lograft.sql.schema.SchemaTypes;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** A Protobuf message without a schema ID. Its fields are the columns, numbered by position; as in proto3, an absent scalar is zero unless it is optional. */
final class ProtobufCodec implements Codec {
    private final ParsedSchema schema;
    private final RecordType message;
    private final JsonReader reader;
    private final JsonWriter writer;

    ProtobufCodec(RowType type, boolean optional) {
        schema = Resolved.of(
                        PlainJson.schema(SchemaType.SCHEMA_TYPE_PROTOBUF, SchemaTypes.struct(type, optional)),
                        (subject, version) -> {
                            throw new IllegalStateException("a generated schema has no references");
                        })
                .parsed();
        message = schema.recordType(List.of());
        reader = new JsonReader("it", type);
        writer = new JsonWriter(type);
    }

    @Override
    public @Nullable RowData read(byte[] bytes) throws IOException {
        return (RowData) reader.read(RegistryReader.PLAIN.writeValueAsBytes(
                PlainJson.read(new Frame.Body(message, ByteBuffer.wrap(bytes)))));
    }

    @Override
    public byte[] write(RowData row) {
        try {
            byte[] framed = PlainJson.write(1, message, JsonText.record(new String(writer.write(row), UTF_8)));
            return Arrays.copyOfRange(
                    framed,
                    framed.length
                            - Frame.of(ByteBuffer.wrap(framed), null)
                                    .body(schema)
                                    .payload()
                                    .remaining(),
                    framed.length);
        } catch (RecordMismatch mismatch) {
            throw new SqlError("Protobuf cannot hold a row: " + mismatch.getMessage());
        }
    }
}
