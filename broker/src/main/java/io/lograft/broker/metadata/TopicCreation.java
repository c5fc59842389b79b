package io.lograft.broker.metadata;

import io.lograft.metadata.op.DescribeConfig;
import io.lograft.metadata.op.TopicDefaults;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.CreateTopicRequest;
import io.lograft.proto.v1.Topic;
import java.util.List;

/** This node's defaults for new topics, and its limit on automatic creation. Thread-safe. */
public final class TopicCreation {
    private static final int BURST = 500;
    private static final long INTERVAL_MS = 20;

    private final TopicDefaults options;
    private final MetadataView view;
    private long permitsUsedUntilMs = Long.MIN_VALUE;

    public TopicCreation(TopicDefaults options, MetadataView view) {
        this.options = options;
        this.view = view;
    }

    /** A request with the default partition count and replication factor. */
    public CreateTopicRequest.Builder request(String name) {
        TopicDefaults defaults = options.overriddenBy(view.image());
        return CreateTopicRequest.newBuilder()
                .setName(name)
                .setPartitions(defaults.partitions())
                .setReplicationFactor(Math.max(0, defaults.replicationFactor()));
    }

    public boolean isAutomatic() {
        return options.overriddenBy(view.image()).autoCreate();
    }

    /** Takes the permit for one automatic creation, unless the node is over its rate. */
    public synchronized boolean tryAcquire(long nowMs) {
        long untilMs = Math.max(permitsUsedUntilMs, nowMs) + INTERVAL_MS;
        if (untilMs - nowMs > BURST * INTERVAL_MS) {
            return false;
        }
        permitsUsedUntilMs = untilMs;
        return true;
    }

    /** The effective settings of a topic that was just created or validated. */
    public List<ConfigEntry> settingsOf(Topic topic) {
        return DescribeConfig.ofTopic(
                view.image(),
                topic.getConfigsMap(),
                topic.getInheritedConfigsMap(),
                topic.getPartitions(0).getReplicasCount());
    }
}
