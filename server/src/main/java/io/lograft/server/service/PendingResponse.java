package io.lograft.server.service;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import io.lograft.proto.Payloads;
import io.lograft.proto.v1.FetchData;
import io.lograft.proto.v1.FetchResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A fetch response under construction. Its batches stay in their buffers, because protobuf copies a direct one. Used once. */
@NullMarked
final class PendingResponse {
    /** The outcome of one read. {@code data} has every field but the batches. */
    record Read(FetchData data, List<ByteBuffer> batches, int batchBytes) {}

    private final List<Read> reads = new ArrayList<>();

    void add(Read read) {
        reads.add(read);
    }

    FetchResponse message() {
        FetchResponse.Builder message = FetchResponse.newBuilder();
        for (Read read : reads) {
            message.addData(
                    read.data().toBuilder().setBatches(Payloads.concatenate(read.batches(), read.batchBytes())));
        }
        return message.build();
    }

    /** Parts whose concatenation parses as {@link #message}. */
    List<ByteBuffer> serialized() {
        List<ByteBuffer> parts = new ArrayList<>();
        for (Read read : reads) {
            parts.add(ByteBuffer.wrap(beforeBatches(read)));
            parts.addAll(read.batches());
        }
        return parts;
    }

    /** One element of the response, up to the content of its batches. Protobuf allows fields in any order. */
    private static byte[] beforeBatches(Read read) {
        int fieldBytes =
                read.data().getSerializedSize() + prefixBytes(FetchData.BATCHES_FIELD_NUMBER, read.batchBytes());
        int elementBytes = fieldBytes + read.batchBytes();
        byte[] bytes = new byte[prefixBytes(FetchResponse.DATA_FIELD_NUMBER, elementBytes) + fieldBytes];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeTag(FetchResponse.DATA_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(elementBytes);
            read.data().writeTo(out);
            out.writeTag(FetchData.BATCHES_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(read.batchBytes());
        } catch (IOException neverToMemory) {
            throw new UncheckedIOException(neverToMemory);
        }
        return bytes;
    }

    private static int prefixBytes(int field, int length) {
        return CodedOutputStream.computeTagSize(field) + CodedOutputStream.computeUInt32SizeNoTag(length);
    }
}
