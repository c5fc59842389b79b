package io.lograft.gateway;

import com.google.protobuf.ByteString;
import io.lograft.proto.Payloads;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.Header;
import io.lograft.proto.v1.PublishRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A record as the client's logic takes it.
 *
 * @param partition index, -1 for none given
 * @param key may be null
 * @param value may be null
 */
record OutgoingRecord(int partition, long timestampMs, byte[] key, byte[] value, List<RecordHeader> headers) {
    /** Copying so little costs less than finding the array. */
    private static final int COPIED_BYTES_MAX = 128;

    /** @param wallMs the time of a record that has none */
    static OutgoingRecord of(PublishRecord record, long wallMs) {
        List<RecordHeader> headers = new ArrayList<>(record.getHeadersCount());
        for (Header header : record.getHeadersList()) {
            headers.add(new RecordHeader(header.getName(), header.hasValue() ? bytes(header.getValue()) : null));
        }
        return new OutgoingRecord(
                record.hasPartition() ? record.getPartition() : -1,
                record.hasTimestampMs() ? record.getTimestampMs() : wallMs,
                record.hasKey() ? bytes(record.getKey()) : null,
                record.hasValue() ? bytes(record.getValue()) : null,
                headers);
    }

    private static byte[] bytes(ByteString field) {
        if (field.size() <= COPIED_BYTES_MAX) {
            return field.toByteArray();
        }
        // The parser's own array, which is only read.
        ByteBuffer parsed = Payloads.arrayOf(field);
        return parsed.array().length == field.size() ? parsed.array() : field.toByteArray();
    }
}
