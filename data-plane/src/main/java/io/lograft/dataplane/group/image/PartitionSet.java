package io.lograft.dataplane.group.image;

import io.lograft.base.TopicId;
import io.lograft.base.TopicIdPartition;
import io.lograft.dataplane.api.group.TopicCatalog;
import java.util.AbstractSet;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/** Partitions of several topics, by topic and index. Immutable. */
public final class PartitionSet extends AbstractSet<TopicIdPartition> {
    /** No partition. */
    public static final PartitionSet EMPTY = new PartitionSet(new TreeMap<>());

    private static final int TOPIC_BYTES = 130;

    private final SortedMap<TopicId, BitSet> byTopic;
    private final int size;

    private PartitionSet(SortedMap<TopicId, BitSet> byTopic) {
        byTopic.values().removeIf(BitSet::isEmpty);
        this.byTopic = Collections.unmodifiableSortedMap(byTopic);
        this.size = byTopic.values().stream().mapToInt(BitSet::cardinality).sum();
    }

    /** These partitions. */
    public static PartitionSet of(Collection<TopicIdPartition> partitions) {
        if (partitions instanceof PartitionSet set) {
            return set;
        }
        if (partitions.isEmpty()) {
            return EMPTY;
        }
        SortedMap<TopicId, BitSet> byTopic = new TreeMap<>();
        for (TopicIdPartition id : partitions) {
            byTopic.computeIfAbsent(id.topicId(), topic -> new BitSet()).set(id.partition());
        }
        return new PartitionSet(byTopic);
    }

    /** All partitions of these topics. */
    public static PartitionSet allOf(Collection<TopicCatalog.Entry> topics) {
        SortedMap<TopicId, BitSet> byTopic = new TreeMap<>();
        for (TopicCatalog.Entry topic : topics) {
            BitSet indexes = new BitSet(topic.partitions());
            indexes.set(0, topic.partitions());
            byTopic.put(topic.id(), indexes);
        }
        return new PartitionSet(byTopic);
    }

    /** All of them together. */
    public static PartitionSet union(Collection<PartitionSet> sets) {
        SortedMap<TopicId, BitSet> union = new TreeMap<>();
        for (PartitionSet set : sets) {
            set.byTopic.forEach((topic, indexes) ->
                    union.computeIfAbsent(topic, any -> new BitSet()).or(indexes));
        }
        return new PartitionSet(union);
    }

    /** These and the others. */
    public PartitionSet plus(PartitionSet others) {
        if (isEmpty() || others.isEmpty()) {
            return isEmpty() ? others : this;
        }
        return union(List.of(this, others));
    }

    /** These without the others. */
    public PartitionSet minus(PartitionSet others) {
        if (isEmpty() || others.isEmpty()) {
            return this;
        }
        return each((topic, own) -> {
            BitSet gone = others.byTopic.get(topic);
            return gone == null ? own : combine(own, gone, BitSet::andNot);
        });
    }

    /** Those of these that are among the others. */
    public PartitionSet and(PartitionSet others) {
        if (isEmpty() || others.isEmpty()) {
            return EMPTY;
        }
        return each((topic, own) -> combine(own, others.byTopic.getOrDefault(topic, new BitSet()), BitSet::and));
    }

    private PartitionSet each(BiFunction<TopicId, BitSet, BitSet> change) {
        SortedMap<TopicId, BitSet> changed = new TreeMap<>();
        byTopic.forEach((topic, own) -> changed.put(topic, change.apply(topic, own)));
        return new PartitionSet(changed);
    }

    private static BitSet combine(BitSet own, BitSet other, BiConsumer<BitSet, BitSet> operation) {
        BitSet result = (BitSet) own.clone();
        operation.accept(result, other);
        return result;
    }

    /** The topics, in order. */
    public Set<TopicId> topics() {
        return byTopic.keySet();
    }

    /** Roughly what it takes in memory. */
    long bytes() {
        return byTopic.values().stream()
                .mapToLong(indexes -> TOPIC_BYTES + indexes.size() / Byte.SIZE)
                .sum();
    }

    /** Calls with each topic and its indexes, ascending. */
    public void forEachTopic(BiConsumer<TopicId, int[]> action) {
        byTopic.forEach(
                (topic, indexes) -> action.accept(topic, indexes.stream().toArray()));
    }

    @Override
    public boolean contains(Object other) {
        if (!(other instanceof TopicIdPartition id)) {
            return false;
        }
        BitSet indexes = byTopic.get(id.topicId());
        return indexes != null && indexes.get(id.partition());
    }

    @Override
    public Iterator<TopicIdPartition> iterator() {
        return byTopic.entrySet().stream()
                .flatMap(topic ->
                        topic.getValue().stream().mapToObj(index -> new TopicIdPartition(topic.getKey(), index)))
                .iterator();
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public boolean equals(Object other) {
        if (this == other) {
            return true;
        }
        return other instanceof PartitionSet set ? byTopic.equals(set.byTopic) : super.equals(other);
    }

    @Override
    public int hashCode() {
        return super.hashCode();
    }
}
