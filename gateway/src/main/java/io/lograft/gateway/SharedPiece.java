package io.lograft.gateway;

import io.lograft.broker.memory.InFlightBudget;
import io.lograft.client.core.Fetched;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Batches that were fetched once for several subscribers, and the messages that the first of them made. Both are charged once, until
 * the last subscriber releases the piece. Owned by the subscribers' loop.
 */
@NullMarked
final class SharedPiece {
    /** The objects around a piece's batches, or around a message's bytes. */
    private static final long OVERHEAD_BYTES = 384;

    /** The pieces of one topic's tails that have messages. Older ones give way, so that a slow subscriber cannot keep many. */
    static final class Encoded {
        private static final long BYTES_MAX = 4 << 20;

        private final Set<SharedPiece> pieces = new LinkedHashSet<>();
        private long bytes;
    }

    /**
     * A message, and where a subscriber stands after it.
     *
     * @param batchAt as {@link PieceReader#batchAt}
     * @param more whether the piece may have further records
     */
    record Part(RecordsMessage message, long next, int lastEpoch, int batchAt, boolean more) {}

    private final Fetched fetched;
    private final long firstOffset;
    private final InFlightBudget budget;
    private final Encoded encoded;
    private final List<Part> parts = new ArrayList<>(1);
    private long encodedBytes;
    private int holders;

    /** @param firstOffset the position from which the batches were fetched */
    SharedPiece(Fetched fetched, long firstOffset, int holders, InFlightBudget budget, Encoded encoded) {
        this.fetched = fetched;
        this.firstOffset = firstOffset;
        this.holders = holders;
        this.budget = budget;
        this.encoded = encoded;
        // The bytes are here already. Subscribers that cannot deliver them at once drop them if the budget is exceeded.
        budget.take(bytes());
    }

    /** What it takes without its messages. */
    long bytes() {
        return fetched.batches().remaining() + OVERHEAD_BYTES;
    }

    /** One holder's view of the piece. */
    Fetched forHolder(long generation) {
        return new Fetched(
                fetched.partition(), generation, fetched.batches(), -1, null, fetched.highWatermark(), this::release);
    }

    /** The message for a subscriber at this position; null if none was made. */
    @Nullable
    Part partAt(long position) {
        long from = firstOffset;
        for (Part part : parts) {
            if (from == position) {
                return part;
            }
            from = part.next();
        }
        return null;
    }

    /** Keeps a message that begins at this position if others can use it, and returns the message to send. */
    RecordsMessage offer(long position, Part part) {
        long encodedUntil =
                parts.isEmpty() ? firstOffset : parts.get(parts.size() - 1).next();
        if (holders == 1 || position != encodedUntil) {
            return part.message();
        }
        long bytes = part.message().response().getSerializedSize() + OVERHEAD_BYTES;
        // The other half is left to fetched batches, which cost more to get again.
        if (encodedBytes + bytes > Encoded.BYTES_MAX || budget.bytesInFlight() + bytes > budget.bytesMax() / 2) {
            return part.message();
        }
        encoded.pieces.remove(this);
        while (encoded.bytes + bytes > Encoded.BYTES_MAX) {
            encoded.pieces.iterator().next().dropParts();
        }
        encoded.pieces.add(this);
        encoded.bytes += bytes;
        encodedBytes += bytes;
        budget.take(bytes);
        RecordsMessage message = part.message().encoded();
        parts.add(new Part(message, part.next(), part.lastEpoch(), part.batchAt(), part.more()));
        return message;
    }

    private void dropParts() {
        parts.clear();
        encoded.pieces.remove(this);
        encoded.bytes -= encodedBytes;
        budget.release(encodedBytes);
        encodedBytes = 0;
    }

    private void release() {
        if (--holders == 0) {
            dropParts();
            budget.release(bytes());
        }
    }
}
