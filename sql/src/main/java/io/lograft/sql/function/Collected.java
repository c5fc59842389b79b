package io.lograft.sql.function;

import io.lograft.sql.syntax.SqlError;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.flink.types.Row;
import org.jspecify.annotations.Nullable;

/** Adds values to a group's list within bounds. It keeps the list's size and members, because Flink often passes the same list again. */
final class Collected {
    static final int COUNT_MAX = 100_000;
    /** In characters, bytes and elements. */
    static final long SIZE_MAX = 16_000_000;

    private final List<Object> values;
    /** As rows, which compare their fields by content. Empty unless the values are distinct. */
    private final Set<Row> members = new HashSet<>();

    private final boolean distinct;
    private int count;
    private long size;

    Collected(List<Object> values, boolean distinct) {
        this.values = values;
        this.distinct = distinct;
        values.forEach(this::note);
    }

    /** Whether this is still about the list. Its identity counts, not its content. */
    @SuppressWarnings("ReferenceEquality")
    boolean describes(List<Object> list) {
        return list == values && list.size() == count;
    }

    void add(@Nullable Object value) {
        if (note(value)) {
            requireWithinBounds(distinct ? "COLLECT_SET" : "COLLECT_LIST", count, size);
            values.add(value);
        }
    }

    private boolean note(@Nullable Object value) {
        if (distinct && !members.add(Row.of(value))) {
            return false;
        }
        count++;
        size += LambdaBudget.size(value);
        return true;
    }

    static void requireWithinBounds(String function, int count, long size) {
        if (count > COUNT_MAX || size > SIZE_MAX) {
            throw new SqlError(
                    function + " has " + count + " values of " + size + " characters in one group, and its limits are "
                            + COUNT_MAX + " and " + SIZE_MAX + "; use smaller groups, COUNT_DISTINCT or TOPK");
        }
    }
}
