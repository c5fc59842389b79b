package io.lograft.kafka.wire;

import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/** Record batches as the log returned them. {@link ResponseWriter} sends them without copying. */
public record StoredBatches(List<ByteBuffer> buffers, int sizeInBytes) implements BaseRecords {
    @Override
    public RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("stored batches are written by ResponseWriter");
    }
}
