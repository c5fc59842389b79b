package io.lograft.kafka.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.BaseRecords;

/** Writes a response frame as a list of buffers, with record batches spliced in. */
public final class ResponseWriter extends ByteBufferAccessor {
    private final List<ByteBuffer> parts = new ArrayList<>();
    private int partStart;

    private ResponseWriter(int bytes) {
        super(ByteBuffer.allocate(bytes));
    }

    /** The frame, including its length prefix. */
    public static List<ByteBuffer> write(KafkaApi api, short version, int correlationId, ApiMessage body) {
        ResponseHeaderData header = new ResponseHeaderData().setCorrelationId(correlationId);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        MessageSizeAccumulator size = new MessageSizeAccumulator();
        header.addSize(size, cache, api.responseHeaderVersion(version));
        body.addSize(size, cache, version);
        ResponseWriter writer = new ResponseWriter(Integer.BYTES + size.sizeExcludingZeroCopy());
        writer.writeInt(size.totalSize());
        header.write(writer, cache, api.responseHeaderVersion(version));
        body.write(writer, cache, version);
        writer.endPart();
        return writer.parts;
    }

    @Override
    public void writeRecords(BaseRecords records) {
        ((StoredBatches) records).buffers().forEach(this::writeByteBuffer);
    }

    @Override
    public void writeByteBuffer(ByteBuffer bytes) {
        endPart();
        parts.add(bytes.duplicate());
    }

    private void endPart() {
        int end = buffer().position();
        if (end > partStart) {
            parts.add(buffer().slice(partStart, end - partStart));
            partStart = end;
        }
    }
}
