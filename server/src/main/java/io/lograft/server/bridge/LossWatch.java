package io.lograft.server.bridge;

import io.lograft.base.TopicId;
import io.lograft.broker.metadata.MetadataWatcher;
import io.lograft.metadata.image.BrokerImage;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.FaultKind;
import io.lograft.metadata.image.ImageDelta;
import io.lograft.metadata.image.PartitionImage;
import io.lograft.metadata.image.ReplicaFault;
import io.lograft.metadata.image.TopicImage;
import io.lograft.metadata.op.Losses;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Logs this broker's partitions that wait for an operator, and counts its damaged replicas and its elections that may have lost records. The elected
 * broker counts, because it is certain to see the election. Runs on the intake loop; any thread reads the counts.
 */
@NullMarked
public final class LossWatch implements MetadataWatcher {
    private static final Logger LOG = LogManager.getLogger(LossWatch.class);

    private final int self;
    private final Supplier<String> incarnation;
    private final Map<Losses.Election, Long> elections = new ConcurrentHashMap<>();

    private final AtomicLong damaged = new AtomicLong();

    /** Before that, the metadata describes the directories of an earlier start. */
    private boolean registered;

    public LossWatch(int self, Supplier<String> incarnation) {
        this.self = self;
        this.incarnation = incarnation;
    }

    /** The value of the metric's label. */
    public static String label(Losses.Election cause) {
        return cause.name().toLowerCase(Locale.ROOT);
    }

    /** Takes the image that there is when the watch begins. */
    public void begin(ClusterImage image) {
        onImage(ImageDelta.between(ClusterImage.EMPTY, image));
    }

    @Override
    public void onImage(ImageDelta delta) {
        visit(delta);
        BrokerImage broker = delta.to().broker(self);
        if (!registered && broker != null && broker.incarnation().equals(incarnation.get())) {
            registered = true;
            begin(delta.to());
        }
    }

    private void visit(ImageDelta delta) {
        for (TopicId id : delta.changedTopics()) {
            TopicImage before = delta.from().topic(id);
            for (int index : delta.changedPartitions(id)) {
                onChange(delta.to().topic(id), index, before == null ? null : before.partition(index));
            }
        }
    }

    /** Elections of this broker since its start. */
    public long elections(Losses.Election cause) {
        return elections.getOrDefault(cause, 0L);
    }

    /** Of all causes. */
    public long elections() {
        return elections.values().stream().mapToLong(Long::longValue).sum();
    }

    /** How often a replica of this broker was found to lack records that it may have had. */
    public long damagedReplicas() {
        return damaged.get();
    }

    private boolean isDamaged(@Nullable PartitionImage partition) {
        ReplicaFault fault = partition == null ? null : partition.fault(self);
        return fault != null && fault.kind() == FaultKind.LOSSY;
    }

    private void onChange(TopicImage topic, int index, @Nullable PartitionImage before) {
        PartitionImage after = topic.partition(index);
        if (registered && isDamaged(after) && !isDamaged(before)) {
            damaged.incrementAndGet();
        }
        if (after.leader() == self && before != null) {
            Losses.election(topic.configs(), before, after).ifPresent(cause -> count(topic, index, cause));
        } else if (registered && topic.hasLostData(after) && after.hasReplicaOn(self)) {
            LOG.error(
                    "Partition {}-{} has no leader: its data on brokers {} is missing, damaged or older, and no other"
                            + " replica has all acknowledged records. If a disk is not mounted, stop its node, mount the"
                            + " disk and start the node. To continue without those records, run: lograft topic"
                            + " elect-leaders --accept-loss",
                    topic.name(),
                    index,
                    after.lastKnownElr());
        }
    }

    private void count(TopicImage topic, int index, Losses.Election cause) {
        elections.merge(cause, 1L, Long::sum);
        LOG.warn(
                "This broker now leads partition {}-{}, and may lack acknowledged records (cause: {}).",
                topic.name(),
                index,
                label(cause));
    }
}
