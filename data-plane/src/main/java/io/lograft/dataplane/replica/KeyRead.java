package io.lograft.dataplane.replica;

import com.google.protobuf.UnsafeByteOperations;
import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.dataplane.api.KeyReply;
import io.lograft.dataplane.index.KeyIndex;
import io.lograft.dataplane.index.KeySearch;
import io.lograft.proto.batch.RecordCursor;
import io.lograft.proto.batch.RecordHeader;
import io.lograft.proto.v1.Header;
import io.lograft.proto.v1.ReadKeyRequest;
import io.lograft.proto.v1.ReadKeyResponse;
import io.lograft.proto.v1.ReceivedRecord;
import org.jspecify.annotations.NullMarked;

/** Collects one response of {@code ReadKey}, from below the high watermark. Another key's open transaction hides nothing from it. Owned by the partition's loop. */
@NullMarked
final class KeyRead extends IndexTasks.Task implements KeySearch.Visitor {
    private static final int RESPONSE_BYTES = 1 << 20;
    private static final int HEADERS_MAX = 100_000;

    /** What a record or a header takes beside its bytes. */
    private static final int PART_BYTES = 64;

    private final ReadKeyRequest query;
    private final KeyReply reply;
    private final ReadKeyResponse.Builder result = ReadKeyResponse.newBuilder();
    private long from;
    private long to;
    private long bytes;
    private long readBytes;

    KeyRead(IndexTasks tasks, ReadKeyRequest query, KeyReply reply) {
        super(tasks, tasks.loop.clock().monotonicMs() + query.getTimeoutMs());
        this.query = query;
        this.reply = reply;
        this.from = query.getFromOffset();
        this.to = tasks.log.highWatermark();
        result.setPartition(tasks.log.id().partition());
    }

    @Override
    void step() {
        KeyIndex index = tasks.indexes.keys();
        if (index == null) {
            lacksKeyIndex();
        } else if (!index.catchUp(to)) {
            await(index::delay);
        } else {
            new KeySearch(index, query.getKey().toByteArray(), from, to, query.getLatestOnly(), this).run();
        }
    }

    @Override
    public void onBatch(int batchBytes) {
        readBytes += batchBytes;
    }

    @Override
    public boolean onRecord(RecordCursor record) {
        if (query.getLatestOnly()) {
            result.clearRecords();
            bytes = 0;
        }
        bytes += record.recordBytes() + PART_BYTES * (1L + record.headerCount());
        boolean fits = record.headerCount() <= HEADERS_MAX;
        if (result.getRecordsCount() > 0
                && (result.getRecordsCount() == query.getLimit()
                        || bytes > RESPONSE_BYTES
                        || !fits
                        || !reply.reserve(bytes))) {
            result.setNextOffset(record.offset());
            return false;
        }
        if (!fits) {
            throw new LograftException(
                    ErrorCode.BATCH_TOO_LARGE,
                    "the record at offset " + record.offset() + " has " + record.headerCount()
                            + " headers, and a node returns at most " + HEADERS_MAX + "; read from the next offset");
        }
        if (!reply.reserve(bytes)) {
            throw new LograftException(ErrorCode.THROTTLED, "the leader's response.bytes.max is used up; retry");
        }
        result.addRecords(message(record));
        return true;
    }

    private static ReceivedRecord.Builder message(RecordCursor record) {
        ReceivedRecord.Builder message = ReceivedRecord.newBuilder()
                .setOffset(record.offset())
                .setTimestampMs(record.timestamp())
                .setKey(UnsafeByteOperations.unsafeWrap(record.key()));
        if (record.valueLength() >= 0) {
            message.setValue(UnsafeByteOperations.unsafeWrap(record.value()));
        }
        for (RecordHeader header : record.headers()) {
            Header.Builder added = message.addHeadersBuilder().setName(header.key());
            if (header.value() != null) {
                added.setValue(UnsafeByteOperations.unsafeWrap(header.value()));
            }
        }
        return message;
    }

    /** A record that was compacted during the search has a successor, which the response must not lack. */
    @Override
    public void onEnd(boolean missed) {
        if (missed && !result.hasNextOffset() && tasks.log.highWatermark() > to) {
            from = Math.max(from, to);
            to = tasks.log.highWatermark();
            step();
            return;
        }
        end();
        reply.onRecords(result.setSkippedBytes(Math.max(0, readBytes - bytes)).build());
    }

    @Override
    void onSlow(String why) {
        int count = result.getRecordsCount();
        if (count > 0 && !query.getLatestOnly()) {
            result.setNextOffset(result.getRecords(count - 1).getOffset() + 1);
            onEnd(false);
        }
    }

    @Override
    public void onFailed(LograftException why) {
        fail(why.code(), String.valueOf(why.getMessage()));
    }

    @Override
    void onFailed(ErrorCode code, String message) {
        reply.onError(code, message);
    }
}
