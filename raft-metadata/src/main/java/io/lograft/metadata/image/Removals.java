package io.lograft.metadata.image;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.proto.metadata.v1.RemovalSnapshot;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.pcollections.PSortedMap;
import org.pcollections.PSortedSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The latest topics that were deleted, and replicas that were taken from a broker. A broker deletes data only on this
 * evidence, because metadata that was restored from a copy also lacks topics that nobody deleted. Immutable.
 */
@NullMarked
public final class Removals {
    /** The version of a removal that the metadata does not know. */
    public static final long UNKNOWN = -1;

    static final int COUNT_MAX = 50_000;

    private static final int ALL = -1;
    private static final Comparator<Key> BY_KEY =
            Comparator.comparing(Key::topic).thenComparingInt(Key::partition).thenComparingInt(Key::broker);
    private static final Comparator<Removal> BY_AGE =
            Comparator.comparingLong(Removal::version).thenComparing(Removal::key, BY_KEY);

    static final Removals NONE = new Removals(TreePMap.empty(BY_KEY), TreePSet.empty(BY_AGE));

    private record Key(TopicId topic, int partition, int broker) {}

    private record Removal(Key key, long version) {}

    private final PSortedMap<Key, Long> versions;
    private final PSortedSet<Removal> oldestFirst;

    private Removals(PSortedMap<Key, Long> versions, PSortedSet<Removal> oldestFirst) {
        this.versions = versions;
        this.oldestFirst = oldestFirst;
    }

    /**
     * The version of the metadata in which the replica was last taken from the broker, or {@link #UNKNOWN}. A replica can
     * be given back, but a deleted topic cannot return, so its deletion is newer than any version.
     */
    long versionOf(TopicIdPartition id, int broker) {
        return versions.containsKey(new Key(id.topicId(), ALL, ALL))
                ? Long.MAX_VALUE
                : versions.getOrDefault(new Key(id.topicId(), id.partition(), broker), UNKNOWN);
    }

    Removals withTopic(TopicId topic, long version) {
        return with(new Key(topic, ALL, ALL), version);
    }

    Removals withReplica(TopicId topic, int partition, int broker, long version) {
        return with(new Key(topic, partition, broker), version);
    }

    Removals with(RemovalSnapshot stored) {
        return withReplica(
                RecordIds.topicId(stored.getTopicId()), stored.getPartition(), stored.getBrokerId(), stored.getIndex());
    }

    List<RemovalSnapshot> stored() {
        return oldestFirst.stream()
                .map(removal -> RemovalSnapshot.newBuilder()
                        .setTopicId(RecordIds.bytes(removal.key().topic()))
                        .setPartition(removal.key().partition())
                        .setBrokerId(removal.key().broker())
                        .setIndex(removal.version())
                        .build())
                .toList();
    }

    private Removals with(Key key, long version) {
        Removals grown = new Removals(
                versions.plus(key, version),
                oldestFirst
                        .minus(new Removal(key, versions.getOrDefault(key, UNKNOWN)))
                        .plus(new Removal(key, version)));
        return grown.versions.size() > COUNT_MAX ? grown.withoutOldest() : grown;
    }

    private Removals withoutOldest() {
        Removal oldest = oldestFirst.first();
        return new Removals(versions.minus(oldest.key()), oldestFirst.minus(oldest));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Removals that && versions.equals(that.versions);
    }

    @Override
    public int hashCode() {
        return versions.hashCode();
    }
}
