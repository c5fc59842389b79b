package io.lograft.dataplane.log.journal;

import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.log.segment.ActiveSegment;
import java.nio.file.Path;

/**
 * Asks the journal to make a segment's newest batches durable.
 *
 * @param path of the segment, which has its final name and stays open until the answer
 * @param position in the segment; everything before it is durable
 */
public record JournalRequest(TopicIdPartition id, ActiveSegment segment, Path path, int position, Answer answer) {
    /** Above this, writing batches twice costs more than a sync of their own. */
    public static final int BYTES_MAX = 32 << 10;

    /** Called on the loop that made the request. */
    public interface Answer {
        /** Everything below this offset, and this position of the segment, is durable. */
        void onJournaled(long offset, int position);

        /** The segment itself has to be synced. */
        void onDeclined();
    }
}
