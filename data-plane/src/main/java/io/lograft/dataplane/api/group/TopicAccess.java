package io.lograft.dataplane.api.group;

import org.jspecify.annotations.NullMarked;

/** Decides which topics a pattern may match. Called on any loop; must not block. */
@NullMarked
public interface TopicAccess {
    TopicAccess ALL = (subscriber, topic) -> true;

    boolean mayDescribe(Subscriber subscriber, String topic);
}
