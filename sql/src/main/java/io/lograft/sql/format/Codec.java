package io.lograft.sql.format;

import io.lograft.sql.schema.Encoding;
import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.io.IOException;
import org.apache.flink.api.common.serialization.DeserializationSchema;
import org.apache.flink.api.common.serialization.SerializationSchema;
import org.apache.flink.formats.csv.CsvRowDataDeserializationSchema;
import org.apache.flink.formats.csv.CsvRowDataSerializationSchema;
import org.apache.flink.formats.raw.RawFormatDeserializationSchema;
import org.apache.flink.formats.raw.RawFormatSerializationSchema;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.runtime.typeutils.InternalTypeInfo;
import org.apache.flink.table.types.logical.LogicalTypeFamily;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** Converts the key's or the value's columns from and to bytes. Not thread-safe. */
interface Codec {
    /** Null if the bytes hold no row. */
    @Nullable
    RowData read(byte[] bytes) throws IOException;

    byte @Nullable [] write(RowData row) throws IOException;

    /** Throws {@code SqlError} if the format cannot hold these columns. */
    static Codec of(Encoding encoding, RowType type, boolean key) {
        return switch (encoding.format()) {
            case JSON -> new JsonCodec(type, key, encoding.layout());
            case DEBEZIUM_JSON -> new DebeziumCodec(type);
            case AVRO -> new AvroCodec(type, encoding.avroSchema());
            case DELIMITED -> new DelimitedCodec(type, encoding, columns -> delimited(columns, encoding.delimiter()));
            case KAFKA -> raw(type);
            case PROTOBUF_NOSR -> new ProtobufCodec(type, encoding.layout().optionalFields());
            case NONE ->
                throw new SqlError(
                        "the format NONE holds no columns, got " + Types.shown(type) + "; choose another format");
            case AVRO_SR, PROTOBUF, JSON_SR, DEBEZIUM_AVRO ->
                throw new IllegalArgumentException(encoding.format() + " needs a registry");
        };
    }

    private static Codec delimited(RowType type, char delimiter) {
        if (type.getChildren().stream().anyMatch(column -> column.is(LogicalTypeFamily.CONSTRUCTED))) {
            throw new SqlError("the DELIMITED format cannot hold " + Types.shown(type) + "; use JSON for nested types");
        }
        CsvRowDataSerializationSchema.Builder writer = new CsvRowDataSerializationSchema.Builder(type)
                .setFieldDelimiter(delimiter)
                .setNullLiteral("");
        writer.setWriteBigDecimalInScientificNotation(false);
        return of(
                new CsvRowDataDeserializationSchema.Builder(type, InternalTypeInfo.of(type))
                        .setFieldDelimiter(delimiter)
                        .setNullLiteral("")
                        .build(),
                writer.build());
    }

    private static Codec raw(RowType type) {
        if (!RecordEncoder.fitsKafkaFormat(type.getChildren())) {
            throw new SqlError("the KAFKA format holds one STRING, INT, BIGINT, DOUBLE or BYTES column, got "
                    + Types.shown(type) + "; use JSON");
        }
        return of(
                new RawFormatDeserializationSchema(type.getTypeAt(0), InternalTypeInfo.of(type), "UTF-8", true),
                new RawFormatSerializationSchema(type.getTypeAt(0), "UTF-8", true));
    }

    private static Codec of(DeserializationSchema<RowData> reader, SerializationSchema<RowData> writer) {
        try {
            reader.open(null);
            writer.open(null);
        } catch (Exception impossible) {
            throw new IllegalStateException(impossible);
        }
        return new Codec() {
            @Override
            public @Nullable RowData read(byte[] bytes) throws IOException {
                return reader.deserialize(bytes);
            }

            @Override
            public byte @Nullable [] write(RowData row) {
                return writer.serialize(row);
            }
        };
    }
}
