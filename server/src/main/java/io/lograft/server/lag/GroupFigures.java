package io.lograft.server.lag;

import io.lograft.features.api.monitoring.ShareGroupSample;
import java.util.List;
import java.util.Map;

/**
 * The groups that a node coordinates, as they were at the last look.
 *
 * @param groups how many there are
 * @param members how many members each has, by name, of those whose lag was looked at
 * @param lags how far they are behind, by group and topic
 * @param leftOut groups whose lag is not among them, because there would be too many
 */
public record GroupFigures(
        int groups, Map<String, Integer> members, List<Lag> lags, int leftOut, List<ShareGroupSample> shareGroups) {
    /** Without share groups. */
    public GroupFigures(int groups, Map<String, Integer> members, List<Lag> lags, int leftOut) {
        this(groups, members, lags, leftOut, List.of());
    }

    /** Before the first look. */
    public static final GroupFigures NONE = new GroupFigures(0, Map.of(), List.of(), 0);

    /**
     * How far a group is behind in one topic or partition.
     *
     * @param partition -1 for all of the topic's
     * @param records committed ones that the group has yet to read; of a topic their sum
     * @param ms age of the oldest of them; of a topic the greatest
     * @param unknownPartitions how many partitions may have more lag than {@code records} includes
     * @param deleted offsets that were deleted before the group committed them
     * @param hasMember whether a member of the group is assigned to it
     */
    public record Lag(
            String group,
            String topic,
            int partition,
            long records,
            long ms,
            int unknownPartitions,
            long deleted,
            boolean hasMember) {
        Lag plus(Lag other) {
            return new Lag(
                    group,
                    topic,
                    partition,
                    records + other.records,
                    Math.max(ms, other.ms),
                    unknownPartitions + other.unknownPartitions,
                    deleted + other.deleted,
                    hasMember || other.hasMember);
        }
    }
}
