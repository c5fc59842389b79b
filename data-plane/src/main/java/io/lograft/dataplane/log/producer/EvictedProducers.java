package io.lograft.dataplane.log.producer;

import io.lograft.dataplane.api.Mirroring;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The ids of producers whose state one log dropped before it expired, as a bounded list of ranges. The ranges may include
 * ids that were not evicted, but never miss one that was. Guarded by the lock of its {@link ProducerTable}.
 */
@NullMarked
final class EvictedProducers {
    static final int RANGES_MAX = 32;

    /** Each broker hands out the ids of one block in ascending order, so a range within a block includes no future id. */
    private static final int ID_BLOCK = 1_000;

    /** Ascending and disjoint. */
    private final List<Range> ranges = new ArrayList<>(0);

    /** Ids from {@code first} to {@code last}, inclusive, and the time of their latest write. */
    record Range(long first, long last, long lastSeenMs) {
        Range union(Range other) {
            return new Range(
                    Math.min(first, other.first), Math.max(last, other.last), Math.max(lastSeenMs, other.lastSeenMs));
        }

        boolean contains(long producerId) {
            return first <= producerId && producerId <= last;
        }
    }

    void add(Range added) {
        int at = 0;
        while (at < ranges.size() && ranges.get(at).last() / ID_BLOCK < added.first() / ID_BLOCK) {
            at++;
        }
        Range merged = added;
        while (at < ranges.size() && ranges.get(at).first() / ID_BLOCK <= added.last() / ID_BLOCK) {
            merged = merged.union(ranges.remove(at));
        }
        ranges.add(at, merged);
        if (ranges.size() > RANGES_MAX) {
            // A range from a local to a mirrored id would include every future one.
            int first = (ranges.get(0).first() ^ ranges.get(1).first()) < Mirroring.PRODUCER_BIT ? 0 : 1;
            Range lowest = ranges.remove(first);
            ranges.set(first, lowest.union(ranges.get(first)));
        }
    }

    boolean mayContain(long producerId) {
        for (Range range : ranges) {
            if (range.contains(producerId)) {
                return true;
            }
        }
        return false;
    }

    void expire(long beforeMs) {
        ranges.removeIf(range -> range.lastSeenMs() < beforeMs);
    }

    List<Range> ranges() {
        return List.copyOf(ranges);
    }
}
