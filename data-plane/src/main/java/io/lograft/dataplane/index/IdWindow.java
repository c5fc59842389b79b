package io.lograft.dataplane.index;

import io.lograft.base.ErrorCode;
import io.lograft.base.LograftException;
import io.lograft.base.Timer;
import io.lograft.dataplane.log.ReplicaLog;
import io.lograft.proto.batch.MessageIds;
import io.lograft.proto.batch.RecordBatch;
import io.lograft.proto.batch.RecordCursor;
import org.jspecify.annotations.Nullable;

/**
 * The message IDs that a replica's log has got within the topic's window. Followers keep them too, so that a new leader rarely has to read
 * any. Owned by the partition's loop.
 */
public final class IdWindow implements LogScan.Target {
    private static final long EXPIRY_MS = 1_000;

    private final ReplicaLog log;
    private final IndexResources resources;
    private final IdTable table;
    private final LogScan scan;
    private final MessageId.Reader reader = new MessageId.Reader();

    private long windowMs;

    /** The table has the IDs below this offset. */
    private long nextOffset;

    private boolean leading;
    private @Nullable Timer expiry;

    IdWindow(ReplicaLog log, IndexResources resources, long windowMs, Runnable onProgress) {
        this.log = log;
        this.resources = resources;
        this.windowMs = windowMs;
        this.table = new IdTable(resources.idPages);
        this.scan = new LogScan(log, resources, this, onProgress);
    }

    /** Learns what it can at once, and returns whether it then knows all IDs of the log. */
    public boolean catchUp() {
        scan.run();
        return wantedOffset() >= log.endOffset();
    }

    /** Why {@link #catchUp} has returned false. */
    public String delay() {
        LograftException failure = scan.failure();
        return "the leader is reading the partition's recent message IDs, and is at offset " + wantedOffset() + " of "
                + log.endOffset() + (failure == null ? "" : " (" + failure.getMessage() + ")");
    }

    public MessageId.Reader reader() {
        return reader;
    }

    public MessageId.@Nullable Holder find(MessageId id) {
        return table.find(id, firstLiveSecond());
    }

    /** Makes room for this many IDs at the log's end, and returns whether there is enough. */
    public boolean reserve(int count) {
        return reserve(count, log.endOffset(), nowMs() / 1_000, false);
    }

    /** Why {@link #reserve} has returned false. */
    public String full() {
        return "the message IDs on the partition's leader take " + resources.idPages.usedBytes()
                + " of message.id.bytes.max="
                + resources.idPages.bytesMax()
                + " bytes, so new ones wait until older ones expire; raise that option, or lower"
                + " message.id.window.ms=" + windowMs;
    }

    /** Takes the ID of a record that the leader has just appended, in order and after {@link #reserve}. */
    public void add(MessageId id, MessageId.Holder holder, long second) {
        table.add(id, holder.checksum(), holder.offset(), second);
        nextOffset = holder.offset() + 1;
    }

    @Override
    public long wantedOffset() {
        return log.producers().nextMessageId(Math.max(nextOffset, log.logStartOffset()), firstLiveSecond());
    }

    @Override
    public void accept(RecordBatch batch, RecordCursor cursor) {
        long second = MessageIds.appendedSecond(batch);
        if (MessageIds.isStamped(batch) && second >= firstLiveSecond() && batch.recordCount() > 0) {
            cursor.reset(batch);
            if (!reserve(batch.recordCount(), batch.baseOffset(), second, leading)) {
                throw new LograftException(ErrorCode.THROTTLED, full());
            }
            while (cursor.next()) {
                table.add(reader.id(cursor), reader.checksum(cursor), cursor.offset(), second);
            }
        }
        nextOffset = batch.nextOffset();
    }

    void setLeading(boolean leads) {
        leading = leads;
        if (leads && scan.failure() != null) {
            scan.cancel();
        }
    }

    void setWindow(long newMs) {
        if (newMs > windowMs) {
            clear();
        }
        windowMs = newMs;
    }

    void onCut() {
        scan.cancel();
        if (log.endOffset() == log.localLogStartOffset()) {
            clear();
        } else if (nextOffset > log.endOffset()) {
            table.truncateTo(log.endOffset());
            nextOffset = log.endOffset();
        }
    }

    /** Frees all memory. The next {@link #catchUp} reads the window again. */
    void clear() {
        scan.cancel();
        table.clear();
        nextOffset = 0;
        if (expiry != null) {
            expiry.cancel();
            expiry = null;
        }
    }

    private boolean reserve(int count, long baseOffset, long second, boolean forNewLeader) {
        expireLater();
        return table.reserve(count, baseOffset, second - windowMs / 2_000, forNewLeader);
    }

    private void expireLater() {
        if (expiry != null) {
            return;
        }
        expiry = resources.loop.schedule(EXPIRY_MS, () -> {
            expiry = null;
            table.expire(firstLiveSecond());
            if (!table.isEmpty()) {
                expireLater();
            }
        });
    }

    private long firstLiveSecond() {
        return MessageIds.firstLiveSecond(nowMs(), windowMs);
    }

    private long nowMs() {
        return resources.loop.clock().wallMs();
    }
}
