package io.lograft.broker.group;

import io.lograft.base.EventLoop;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupOffset;
import io.lograft.proto.v1.QueuePartition;
import java.util.List;
import java.util.function.Consumer;

/** Adds the state of each partition to the description of a share group. */
public interface ShareGroupDescriber {
    /** From any thread; answers on the loop. The offsets are those that the caller may see. */
    void describe(
            GroupDescription group, List<GroupOffset> offsets, EventLoop loop, Consumer<List<QueuePartition>> then);
}
