package io.lograft.console.api;

import io.lograft.base.text.Values;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Where a page of a search ended. The client keeps it, so a search has no state between its pages.
 *
 * @param offsets by partition; an empty text for one that was not read
 */
@NullMarked
record Cursor(List<String> offsets) {
    private record Body(@Nullable String next) {}

    static Cursor parse(String body) {
        String next = ApiJson.parse(body, Body.class, "{\"next\": \"12,40\"}").next();
        List<String> offsets = next == null ? List.of() : List.of(next.split(",", -1));
        if (!offsets.stream().allMatch(offset -> offset.matches("[0-9]{0,18}"))) {
            throw Query.invalid("next is " + Values.shown(String.valueOf(next)) + "; give that of the previous page");
        }
        return new Cursor(offsets);
    }

    OptionalLong offset(int partition) {
        return partition >= offsets.size() || offsets.get(partition).isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(Long.parseLong(offsets.get(partition)));
    }

    /** Whether the partition was added after this cursor was made. */
    boolean predates(int partition) {
        return !offsets.isEmpty() && partition >= offsets.size();
    }

    /** The text of the cursor that follows this one. */
    String movedTo(Map<Integer, Long> positions, int partitions) {
        return IntStream.range(0, partitions)
                .mapToObj(index -> positions.containsKey(index)
                        ? String.valueOf(positions.get(index))
                        : index < offsets.size() ? offsets.get(index) : "")
                .collect(Collectors.joining(","));
    }
}
