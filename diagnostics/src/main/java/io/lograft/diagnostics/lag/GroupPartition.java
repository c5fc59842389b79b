package io.lograft.diagnostics.lag;

import io.lograft.base.TopicPartition;
import io.lograft.client.GroupMemberDescription;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * How far a group is in one partition.
 *
 * @param committed the next record to read; null if nothing is committed
 * @param logStart the offset of the first record that is not deleted
 * @param logEnd the offset that follows the last record; null while no leader tells
 * @param member who reads it; null for nobody
 */
public record GroupPartition(
        TopicPartition partition,
        @Nullable Long committed,
        long logStart,
        @Nullable Long logEnd,
        @Nullable GroupMemberDescription member) {
    /** The sum of the lags that are known. */
    public static long knownLag(List<GroupPartition> positions) {
        return positions.stream().mapToLong(each -> each.lag().orElse(0)).sum();
    }

    /** Whether it may have records to read that {@link #lag} does not count. An empty partition has none, even without an offset. */
    public boolean isLagUnknown() {
        return logEnd == null || (committed == null && logEnd > logStart) || isBeyondEnd();
    }

    /** Whether the committed offset is not one of this log, as after a truncation or a wrong commit. */
    public boolean isBeyondEnd() {
        return committed != null && logEnd != null && committed > logEnd;
    }

    /** How many offsets were deleted before the group committed them. Any of them may have been a transaction marker. */
    public long deleted() {
        return committed == null ? 0 : Math.max(0, logStart - committed);
    }

    /** How many offsets are left to read; empty if either end is not known, or the committed offset is beyond the log. */
    public OptionalLong lag() {
        return committed == null || logEnd == null || isBeyondEnd()
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, logEnd - Math.max(committed, logStart)));
    }
}
