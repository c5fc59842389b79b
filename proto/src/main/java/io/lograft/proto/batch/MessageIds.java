package io.lograft.proto.batch;

import io.lograft.base.Rng;
import java.nio.ByteBuffer;
import java.util.Base64;
import org.jspecify.annotations.NullMarked;

/** How a batch stores the message IDs of its records; BATCH.md has the format. Pure. */
@NullMarked
public final class MessageIds {
    /** The last header of each record in a {@linkplain #isStamped stamped} batch. */
    public static final String HEADER = "lograft-message-id";

    public static final int BYTES_MAX = 256;
    public static final long WINDOW_MS_DEFAULT = 600_000;
    public static final long WINDOW_MS_MAX = 7 * 86_400_000L;

    /** No client's batch can have it, so a record that merely copies the header is never taken for a repeat. */
    private static final short STAMPED_EPOCH = -2;

    private MessageIds() {}

    /** An ID for a record whose sender has none, but must be able to repeat it. */
    public static String random(Rng rng) {
        ByteBuffer bits =
                ByteBuffer.allocate(2 * Long.BYTES).putLong(rng.nextLong()).putLong(rng.nextLong());
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bits.array());
    }

    /** Marks a batch without a producer as one whose IDs count, and stores the time from which they do. */
    public static void stamp(RecordBatch batch, long appendedMs) {
        batch.setProducer(BatchLayout.NO_PRODUCER_ID, STAMPED_EPOCH, (int) secondOf(appendedMs));
    }

    /** Makes a stamped batch an ordinary one, whose IDs do not count. */
    public static void removeStamp(RecordBatch batch) {
        batch.setProducer(BatchLayout.NO_PRODUCER_ID, BatchLayout.NO_PRODUCER_EPOCH, BatchLayout.NO_SEQUENCE);
    }

    public static boolean isStamped(RecordBatch batch) {
        return batch.producerEpoch() == STAMPED_EPOCH && !batch.hasProducerId();
    }

    /** When the leader appended a stamped batch, in seconds since 1970. */
    public static long appendedSecond(RecordBatch batch) {
        return Integer.toUnsignedLong(batch.baseSequence());
    }

    /** The IDs that were appended in this second or later are still in the window. */
    public static long firstLiveSecond(long nowMs, long windowMs) {
        return secondOf(Math.max(0, nowMs - windowMs));
    }

    private static long secondOf(long timeMs) {
        return timeMs / 1_000;
    }
}
