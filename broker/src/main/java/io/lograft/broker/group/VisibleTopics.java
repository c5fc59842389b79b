package io.lograft.broker.group;

import io.lograft.base.TopicIdPartition;
import io.lograft.broker.request.Authorizer;
import io.lograft.broker.request.Caller;
import io.lograft.broker.request.RequestKind;
import io.lograft.broker.request.Resource;
import io.lograft.dataplane.api.group.GroupDescription;
import io.lograft.dataplane.api.group.GroupOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Hides the topics that a caller may not describe in one answer about a group. Not thread-safe. */
@NullMarked
public final class VisibleTopics {
    private final Authorizer authorizer;
    private final Caller caller;
    private final Map<Resource, Boolean> decided = new HashMap<>();

    VisibleTopics(Authorizer authorizer, Caller caller) {
        this.authorizer = authorizer;
        this.caller = caller;
    }

    /** Whether the caller may describe every topic that the member names or is assigned. */
    public boolean includesAllOf(GroupDescription.Member member) {
        return member.start().subscription().topics().stream().allMatch(this::includes)
                && member.assigned().stream().allMatch(this::includes)
                && member.target().stream().allMatch(this::includes);
    }

    List<GroupOffset> offsets(List<GroupOffset> offsets) {
        return offsets.stream().filter(offset -> includes(offset.id())).toList();
    }

    List<TopicIdPartition> partitions(List<TopicIdPartition> partitions) {
        return partitions.stream().filter(this::includes).toList();
    }

    List<String> names(List<String> topics) {
        return topics.stream().filter(this::includes).toList();
    }

    private boolean includes(String topic) {
        return includes(new Resource.Topic(topic));
    }

    private boolean includes(TopicIdPartition partition) {
        return includes(new Resource.TopicById(partition.topicId()));
    }

    private boolean includes(Resource topic) {
        return decided.computeIfAbsent(topic, absent -> authorizer.allows(caller, RequestKind.DESCRIBE_TOPICS, topic));
    }
}
