package io.lograft.console.api;

import io.lograft.base.text.Values;
import io.lograft.client.TopicDescription;
import java.util.Collections;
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
 * @param topicId of the topic that the offsets belong to; empty before the first page
 * @param offsets by partition; an empty text for one that was not read
 */
@NullMarked
record Cursor(String topicId, List<String> offsets) {
    private record Body(@Nullable String next) {}

    static Cursor parse(String body) {
        String next = ApiJson.parse(body, Body.class, "{\"next\": \"TEXT\"}").next();
        if (next == null) {
            return new Cursor("", List.of());
        }
        int colon = next.indexOf(':');
        List<String> offsets = List.of(next.substring(colon + 1).split(",", -1));
        if (colon < 1 || !offsets.stream().allMatch(offset -> offset.matches("[0-9]{0,18}"))) {
            throw Query.invalid("next is " + Values.shown(next) + "; give that of the previous page");
        }
        return new Cursor(next.substring(0, colon), offsets);
    }

    /** Whether its offsets belong to an earlier topic of the same name. */
    boolean isOfAnother(TopicDescription topic) {
        return !topicId.isEmpty() && !topicId.equals(topic.id().toString());
    }

    /** This cursor, or the start of the topic if that has replaced the cursor's own. */
    Cursor in(TopicDescription topic) {
        return new Cursor(
                topic.id().toString(),
                isOfAnother(topic) ? Collections.nCopies(topic.partitions().size(), "0") : offsets);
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
                .collect(Collectors.joining(",", topicId + ":", ""));
    }
}
