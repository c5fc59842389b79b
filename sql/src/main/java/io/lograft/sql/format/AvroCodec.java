package io.lograft.sql.format;

import io.lograft.sql.schema.Types;
import io.lograft.sql.syntax.SqlError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.apache.flink.formats.avro.AvroToRowDataConverters;
import org.apache.flink.formats.avro.RowDataToAvroConverters;
import org.apache.flink.formats.avro.typeutils.AvroSchemaConverter;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.MapType;
import org.apache.flink.table.types.logical.RowType;
import org.jspecify.annotations.Nullable;

/** Avro's binary encoding, without a schema registry's prefix. */
public final class AvroCodec implements Codec {
    private final Schema schema;
    private final GenericDatumReader<Object> reader;
    private final GenericDatumWriter<Object> writer;
    private final AvroToRowDataConverters.AvroToRowDataConverter toRow;
    private final RowDataToAvroConverters.RowDataToAvroConverter toAvro;

    AvroCodec(RowType type, @Nullable String declared) {
        try {
            schema = declared == null
                    ? AvroSchemaConverter.convertToSchema(type.copy(false))
                    : new Schema.Parser().parse(declared);
        } catch (AvroRuntimeException | IllegalArgumentException unusable) {
            throw new SqlError("these columns have no Avro schema: " + unusable.getMessage());
        }
        if (declared != null && !Types.shown(columns(declared)).equalsIgnoreCase(Types.shown(type))) {
            throw new SqlError("the value's columns are " + Types.shown(type) + ", but the Avro schema has "
                    + Types.shown(columns(declared)) + "; omit them to use the schema's");
        }
        reader = new GenericDatumReader<>(schema);
        writer = new GenericDatumWriter<>(schema);
        toRow = AvroToRowDataConverters.createRowConverter(type);
        toAvro = RowDataToAvroConverters.createConverter(type);
    }

    /** The fields of a record schema. */
    public static RowType columns(String schema) {
        if (schema.contains("-micros\"") || schema.contains("-nanos\"")) {
            throw new SqlError(
                    "Avro times finer than milliseconds are not supported; remove that logicalType to read a BIGINT");
        }
        try {
            if (AvroSchemaConverter.convertToDataType(schema).getLogicalType() instanceof RowType row) {
                return (RowType) Types.stored(row);
            }
        } catch (AvroRuntimeException | IllegalArgumentException | StackOverflowError malformed) {
            throw new SqlError("value_avro_schema is not a usable Avro schema: " + malformed.getMessage());
        }
        throw new SqlError("value_avro_schema must be of type record");
    }

    public static boolean acceptsNulls(String schema) {
        return childrenAreNullable(AvroSchemaConverter.convertToDataType(schema).getLogicalType());
    }

    private static boolean childrenAreNullable(LogicalType type) {
        List<LogicalType> children = type instanceof MapType map ? List.of(map.getValueType()) : type.getChildren();
        return children.stream().allMatch(child -> child.isNullable() && childrenAreNullable(child));
    }

    @Override
    public RowData read(byte[] bytes) throws IOException {
        // Skipping allocates nothing, so a corrupt length is found before it is believed.
        if (!isExactlyOneDatum(bytes)) {
            throw new BadRecord("it does not match the Avro schema"
                    + (bytes.length > 0 && bytes[0] == 0 ? "; if it has a schema ID, declare the format AVRO_SR" : ""));
        }
        return (RowData) toRow.convert(reader.read(null, DecoderFactory.get().binaryDecoder(bytes, null)));
    }

    private boolean isExactlyOneDatum(byte[] bytes) {
        try {
            BinaryDecoder decoder = DecoderFactory.get().binaryDecoder(bytes, null);
            GenericDatumReader.skip(schema, decoder);
            return decoder.isEnd();
        } catch (IOException | AvroRuntimeException | IndexOutOfBoundsException mismatch) {
            return false;
        }
    }

    @Override
    public byte[] write(RowData row) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        writer.write(toAvro.convert(schema, row), EncoderFactory.get().directBinaryEncoder(bytes, null));
        return bytes.toByteArray();
    }
}
