package io.lograft.connect.migrate;

import org.apache.kafka.connect.mirror.IdentityReplicationPolicy;

/** Keeps every topic's name. Kafka's identity policy renames topics that end in "heartbeats", and omits those that look internal. */
public final class SameNamePolicy extends IdentityReplicationPolicy {
    @Override
    public String formatRemoteTopic(String sourceClusterAlias, String topic) {
        return topic;
    }

    @Override
    public String topicSource(String topic) {
        return super.topicSource("");
    }

    @Override
    public String upstreamTopic(String topic) {
        return topic;
    }

    @Override
    public boolean isHeartbeatsTopic(String topic) {
        return false;
    }

    @Override
    public boolean isInternalTopic(String topic) {
        return false;
    }
}
