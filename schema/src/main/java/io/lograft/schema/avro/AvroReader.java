package io.lograft.schema.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.lograft.schema.model.RecordMismatch;
import io.lograft.schema.model.Steps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Walks one record in Avro's binary encoding, and prints it if asked to. Avro's own readers allocate what a length claims, and do
 * not name the field of a mistake.
 */
final class AvroReader {
    /** Larger decimals are printed as bytes, because converting them takes quadratic time. */
    static final int DECIMAL_DIGITS_MAX = 1_000;

    private final ByteBuffer in;
    private final @Nullable JsonGenerator json;
    private final Steps steps;

    private AvroReader(ByteBuffer payload, @Nullable JsonGenerator json, Runnable checkpoint) {
        this.in = payload.slice().order(ByteOrder.LITTLE_ENDIAN);
        this.json = json;
        this.steps = Steps.forRecord(payload.remaining(), checkpoint);
    }

    static void read(Schema schema, ByteBuffer payload, @Nullable JsonGenerator json, Runnable checkpoint) {
        AvroReader reader = new AvroReader(payload, json, checkpoint);
        try {
            // Confluent's serializers write a schema of plain bytes without a length.
            if (schema.getType() == Schema.Type.BYTES) {
                reader.binary(schema, payload.remaining());
            } else {
                reader.value(schema, 0);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        if (reader.in.hasRemaining()) {
            throw new RecordMismatch(reader.in.remaining() + " bytes follow the last field");
        }
    }

    /** A union of null and one other type needs no name for its branch. */
    static boolean isAmbiguous(Schema union) {
        return union.getTypes().size() > (union.isNullable() ? 2 : 1);
    }

    private void value(Schema schema, int depth) throws IOException {
        steps.take();
        switch (schema.getType()) {
            case RECORD -> record(schema, Steps.deeper(depth));
            case ARRAY, MAP -> collection(schema, Steps.deeper(depth));
            case UNION -> union(schema, depth);
            case STRING -> {
                String text = string();
                print(out -> out.writeString(text));
            }
            case BYTES -> binary(schema, length());
            case FIXED -> binary(schema, schema.getFixedSize());
            case ENUM -> {
                String symbol = schema.getEnumSymbols()
                        .get(index("enum", schema.getEnumSymbols().size()));
                print(out -> out.writeString(symbol));
            }
            case INT, LONG -> integer(schema);
            case FLOAT -> {
                float number = in.getFloat(skip(Float.BYTES));
                print(out -> out.writeNumber(number));
            }
            case DOUBLE -> {
                double number = in.getDouble(skip(Double.BYTES));
                print(out -> out.writeNumber(number));
            }
            case BOOLEAN -> {
                byte flag = in.get(skip(1));
                if (flag != 0 && flag != 1) {
                    throw new RecordMismatch("the byte " + flag + " is no boolean");
                }
                print(out -> out.writeBoolean(flag == 1));
            }
            case NULL -> print(JsonGenerator::writeNull);
        }
    }

    private void record(Schema schema, int depth) throws IOException {
        print(JsonGenerator::writeStartObject);
        for (Schema.Field field : schema.getFields()) {
            try {
                print(out -> out.writeFieldName(field.name()));
                value(field.schema(), depth);
            } catch (RecordMismatch mismatch) {
                throw mismatch.in(field.name());
            }
        }
        print(JsonGenerator::writeEndObject);
    }

    private void collection(Schema schema, int depth) throws IOException {
        boolean map = schema.getType() == Schema.Type.MAP;
        print(map ? JsonGenerator::writeStartObject : JsonGenerator::writeStartArray);
        long index = 0;
        for (long count = varint(); count != 0; count = varint()) {
            // A negative count is followed by the size of its block, by which readers may skip it.
            int blockEnd = count < 0 ? length() + in.position() : -1;
            for (long left = count; left != 0; left -= Long.signum(count), index++) {
                String key = map ? string() : null;
                try {
                    if (key != null) {
                        print(out -> out.writeFieldName(key));
                    }
                    value(map ? schema.getValueType() : schema.getElementType(), depth);
                } catch (RecordMismatch mismatch) {
                    throw key != null ? mismatch.in(key) : mismatch.in(index);
                }
            }
            if (blockEnd >= 0 && blockEnd != in.position()) {
                throw new RecordMismatch("a block does not end where its size says");
            }
        }
        print(map ? JsonGenerator::writeEndObject : JsonGenerator::writeEndArray);
    }

    private void union(Schema schema, int depth) throws IOException {
        Schema branch = schema.getTypes().get(index("union", schema.getTypes().size()));
        if (json == null || branch.getType() == Schema.Type.NULL || !isAmbiguous(schema)) {
            value(branch, depth);
            return;
        }
        json.writeStartObject();
        json.writeFieldName(branch.getFullName());
        value(branch, depth);
        json.writeEndObject();
    }

    private void integer(Schema schema) throws IOException {
        long number = varint();
        if (schema.getType() == Schema.Type.INT && number != (int) number) {
            throw new RecordMismatch(number + " is too large for an int");
        }
        String time = json == null ? null : AvroTimes.format(schema, number);
        print(time != null ? out -> out.writeString(time) : out -> out.writeNumber(number));
    }

    private void binary(Schema schema, int length) throws IOException {
        int start = in.arrayOffset() + skip(length);
        if (schema.getLogicalType() instanceof LogicalTypes.Decimal decimal
                && length > 0
                && Math.max(length, decimal.getScale()) <= DECIMAL_DIGITS_MAX) {
            print(out -> out.writeNumber(
                    new BigDecimal(new BigInteger(in.array(), start, length), decimal.getScale()).toPlainString()));
        } else {
            print(out -> out.writeBinary(in.array(), start, length));
        }
    }

    /** Empty unless the record is printed. */
    private String string() {
        int length = length();
        ByteString bytes = UnsafeByteOperations.unsafeWrap(in.array(), in.arrayOffset() + skip(length), length);
        if (!bytes.isValidUtf8()) {
            throw new RecordMismatch("a string is not valid UTF-8");
        }
        return json == null ? "" : bytes.toStringUtf8();
    }

    private int index(String what, int size) {
        long index = varint();
        if (index < 0 || index >= size) {
            throw new RecordMismatch("the " + what + " has " + size + " choices, but the index is " + index);
        }
        return (int) index;
    }

    private int length() {
        long length = varint();
        if (length < 0 || length > in.remaining()) {
            throw new RecordMismatch("a length of " + length + " does not fit the " + in.remaining() + " bytes left");
        }
        return (int) length;
    }

    /** Returns where the skipped bytes start. */
    private int skip(int bytes) {
        if (bytes > in.remaining()) {
            throw new RecordMismatch("the record ends too early");
        }
        int start = in.position();
        in.position(start + bytes);
        return start;
    }

    private long varint() {
        long raw = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = in.get(skip(1));
            raw |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return CodedInputStream.decodeZigZag64(raw);
            }
        }
        throw new RecordMismatch("a number has more than 10 bytes");
    }

    private interface Output {
        void to(JsonGenerator out) throws IOException;
    }

    private void print(Output output) throws IOException {
        if (json != null) {
            output.to(json);
        }
    }
}
