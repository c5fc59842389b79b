package io.lograft.dataplane.api;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The records of a well-formed batch that break their topic's rules.
 *
 * @param message describes the first one
 * @param badTimestamp whether any is refused for its timestamp
 * @param indexes their positions in the batch; empty if there are more than {@link #INDEXES_MAX}
 */
@NullMarked
public record InvalidRecords(String message, boolean badTimestamp, List<Integer> indexes) {
    public static final int INDEXES_MAX = 1_000;

    public InvalidRecords {
        indexes = indexes.size() > INDEXES_MAX ? List.of() : List.copyOf(indexes);
    }
}
