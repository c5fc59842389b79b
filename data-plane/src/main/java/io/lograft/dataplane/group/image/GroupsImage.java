package io.lograft.dataplane.group.image;

import io.lograft.base.TopicId;
import java.util.Map;
import java.util.Set;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The groups of one partition of the internal topic. Immutable; versions share what they have in common, so that a commit
 * costs microseconds however many groups there are.
 */
public final class GroupsImage {
    /** No group. */
    public static final GroupsImage EMPTY = new GroupsImage(TreePMap.empty(), TreePMap.empty(), 0);

    private final PSortedMap<String, GroupImage> groups;
    private final PSortedMap<TopicId, PSortedSet<String>> groupsOfTopic;
    private final long bytes;

    private GroupsImage(
            PSortedMap<String, GroupImage> groups, PSortedMap<TopicId, PSortedSet<String>> groupsOfTopic, long bytes) {
        this.groups = groups;
        this.groupsOfTopic = groupsOfTopic;
        this.bytes = bytes;
    }

    /** {@link GroupImage#NONE} if there is none of this name. */
    public GroupImage group(String name) {
        return groups.getOrDefault(name, GroupImage.NONE);
    }

    /** By name. */
    public Map<String, GroupImage> groups() {
        return groups;
    }

    /** Topics of which a group has committed an offset. */
    public Set<TopicId> topics() {
        return groupsOfTopic.keySet();
    }

    /** The groups that have committed an offset of the topic. */
    public Set<String> groupsOf(TopicId topic) {
        return groupsOfTopic.getOrDefault(topic, TreePSet.empty());
    }

    /** Roughly what it takes in memory. */
    public long bytes() {
        return bytes;
    }

    GroupsImage with(String name, GroupImage after) {
        return new GroupsImage(
                after.isNone() ? groups.minus(name) : groups.plus(name, after),
                groupsOfTopic,
                bytes - group(name).bytes(name) + after.bytes(name));
    }

    /** With other offsets of a group in one topic. */
    GroupsImage with(String name, Offsets offsets, TopicId topic) {
        boolean before = group(name).offsets().topics().contains(topic);
        boolean after = offsets.topics().contains(topic);
        GroupsImage changed = with(name, group(name).with(offsets));
        return before == after ? changed : new GroupsImage(changed.groups, indexed(name, topic, after), changed.bytes);
    }

    private PSortedMap<TopicId, PSortedSet<String>> indexed(String name, TopicId topic, boolean present) {
        PSortedSet<String> names = groupsOfTopic.getOrDefault(topic, TreePSet.empty());
        PSortedSet<String> changed = present ? names.plus(name) : names.minus(name);
        return changed.isEmpty() ? groupsOfTopic.minus(topic) : groupsOfTopic.plus(topic, changed);
    }
}
