package io.lograft.diagnostics.lag;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a group lags. The component names are the fields of the JSON output.
 *
 * @param lag in records, at the end of the observation; null if that of a partition is unknown
 * @param seconds how long the group was observed; 0 if it has no members
 * @param behind whether it failed to commit, in that time, all records that existed at the start; null if only
 *     partitions with an unknown lag could show that
 * @param causes empty if it keeps up or is catching up
 * @param unchecked the causes that could not be examined, each with the reason
 */
public record Diagnosis(
        String group,
        @Nullable Long lag,
        long seconds,
        @Nullable Boolean behind,
        String summary,
        List<Cause> causes,
        List<String> unchecked) {
    /** The name is no-members, no-commits, no-leader, offset-beyond-end, records-deleted, stuck-member, hot-partition, repeated-rebalances, open-transaction, quota or slow-consumers. */
    public record Cause(String cause, String evidence) {}
}
