package io.lograft.gateway;

import com.google.protobuf.Message;
import io.lograft.proto.v1.PublishRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one request may ask for; the .proto file names the same figures. */
final class GatewayLimits {
    static final int RECORDS_MAX = 10_000;
    static final int HEADERS_MAX = 1_000;
    static final int PARTITIONS_MAX = 10_000;
    static final int TRANSACTION_TOPICS_MAX = 100;
    static final long TIMEOUT_DEFAULT_MS = 30_000;
    static final long TIMEOUT_MAX_MS = 120_000;

    /** Of a record that is delivered: who wrote it may have obeyed another limit than {@link #HEADERS_MAX}. */
    static final int HEADERS_DELIVERED_MAX = 100_000;

    /** What a record or a header takes of memory beside its bytes. */
    static final long RECORD_OVERHEAD_BYTES = 64;

    /** More than any valid names of a member take. A stream holds them, uncharged, until the coordinator has checked them. */
    private static final int NAMES_BYTES_MAX = 4 << 10;

    private GatewayLimits() {}

    /** Why the names of a group and its member are refused; null if they are not. */
    static @Nullable String oversized(Message names) {
        return names.getSerializedSize() <= NAMES_BYTES_MAX
                ? null
                : "the names in the start take " + names.getSerializedSize() + " bytes; allowed: " + NAMES_BYTES_MAX;
    }

    /** What a parsed request of published records takes. */
    static long chargeOf(int requestBytes, List<PublishRecord> records) {
        long parts = records.size();
        for (PublishRecord record : records) {
            parts += record.getHeadersCount();
        }
        return requestBytes + RECORD_OVERHEAD_BYTES * parts;
    }
}
