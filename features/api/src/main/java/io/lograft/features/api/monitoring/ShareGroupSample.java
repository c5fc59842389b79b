package io.lograft.features.api.monitoring;

import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupOffset;
import java.util.List;
import java.util.function.LongUnaryOperator;

/** A share group that this broker coordinates, with the bounds of its partitions at one sample of group lag. */
public record ShareGroupSample(GroupDescription group, List<Partition> partitions) {
    /**
     * One partition in which the group has a start offset.
     *
     * @param answered whether its leader has answered in this sample; otherwise the bounds are older
     * @param endOffset -1 if its leader has never answered
     * @param ageMs estimates for how long the record at an offset has existed; only for use while the sample is delivered
     */
    public record Partition(
            String topic,
            GroupOffset start,
            boolean answered,
            long logStartOffset,
            long endOffset,
            LongUnaryOperator ageMs) {}
}
