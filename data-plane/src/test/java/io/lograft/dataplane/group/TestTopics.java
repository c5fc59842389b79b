package io.lograft.dataplane.group;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.GroupCoordinator;
import io.lograft.dataplane.api.group.TopicCatalog;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** Topics for tests; each change makes another catalog. */
public final class TestTopics implements TopicCatalog {
    private final long version;
    private final Map<String, Entry> byName;
    private final Map<TopicId, Entry> byId = new TreeMap<>();

    private boolean expiresUnusedOffsets = true;
    private boolean mirrored;

    private TestTopics(long version, Map<String, Entry> byName) {
        this.version = version;
        this.byName = byName;
        byName.values().forEach(entry -> byId.put(entry.id(), entry));
    }

    /** Only the internal topic of groups, with one partition. */
    public static TestTopics none() {
        return new TestTopics(0, new TreeMap<>()).with(GroupCoordinator.TOPIC, 1);
    }

    /** With a topic of so many partitions; one that exists keeps its id. */
    public TestTopics with(String name, int partitions) {
        Map<String, Entry> changed = new TreeMap<>(byName);
        Entry before = byName.get(name);
        TopicId id = before == null ? new TopicId(version + 1, name.hashCode()) : before.id();
        changed.put(name, new Entry(id, name, partitions));
        return new TestTopics(version + 1, changed);
    }

    /** With so many topics of one partition each: {@code prefix0}, {@code prefix1} and so on. */
    public TestTopics withMany(String prefix, int topics) {
        Map<String, Entry> changed = new TreeMap<>(byName);
        for (int i = 0; i < topics; i++) {
            changed.put(prefix + i, new Entry(new TopicId(version + 1, i), prefix + i, 1));
        }
        return new TestTopics(version + 1, changed);
    }

    public TestTopics without(String name) {
        Map<String, Entry> changed = new TreeMap<>(byName);
        changed.remove(name);
        return new TestTopics(version + 1, changed);
    }

    TestTopics belowOffsetExpiry() {
        TestTopics older = new TestTopics(version + 1, byName);
        older.expiresUnusedOffsets = false;
        return older;
    }

    @Override
    public boolean expiresUnusedOffsets() {
        return expiresUnusedOffsets;
    }

    public TopicIdPartition partition(String name, int index) {
        return new TopicIdPartition(byName.get(name).id(), index);
    }

    @Override
    public long version() {
        return version;
    }

    @Override
    public Entry topic(String name) {
        return byName.get(name);
    }

    @Override
    public Entry topic(TopicId id) {
        return byId.get(id);
    }

    @Override
    public Collection<String> names() {
        return byName.keySet();
    }

    public TestTopics mirrored() {
        mirrored = true;
        return this;
    }

    @Override
    public boolean isMirrored(TopicId id) {
        return mirrored;
    }
}
