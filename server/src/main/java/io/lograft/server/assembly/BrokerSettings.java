package io.lograft.server.assembly;

import io.lograft.broker.memory.NodeMemory;
import io.lograft.dataplane.api.DataPlaneOptions;
import io.lograft.dataplane.api.group.GroupLimits;
import io.lograft.dataplane.api.group.KafkaTimeouts;
import io.lograft.dataplane.log.journal.Journal;
import io.lograft.gateway.GatewaySettings;
import io.lograft.metadata.session.SessionSettings;
import io.lograft.proto.batch.RecordDecompressor;
import io.lograft.server.options.GroupOptions;
import io.lograft.server.options.LimitOptions;
import io.lograft.server.options.LiveOptions;
import io.lograft.server.options.NodeOptions;
import io.lograft.server.options.ReplicationOptions;
import java.util.List;

/**
 * A broker's options, with the sizes that no option sets. A simulation makes those small, so that their limits are met often.
 *
 * @param journalFileBytes 0 to run without a journal, as below its feature level
 */
public record BrokerSettings(NodeOptions options, DataPlaneOptions replicas, int journalFileBytes) {
    public static BrokerSettings of(NodeOptions options) {
        return new BrokerSettings(
                options,
                DataPlaneOptions.of(options.nodeId().value())
                        .withPushWindowFor(
                                options.dataLoops(), options.machine().sizingBytes())
                        .withFollowerLimits(
                                options.get(ReplicationOptions.REPLICA_LAG_TIME_MAX),
                                options.get(ReplicationOptions.REPLICA_SLOW_TIME))
                        .withMessageIdBytesMax(options.get(LimitOptions.MESSAGE_ID_BYTES_MAX))
                        .withControllerSessionTimeoutMs(sessions(options).sessionTimeoutMs()),
                Journal.DEFAULT_FILE_BYTES);
    }

    public static SessionSettings sessions(NodeOptions options) {
        SessionSettings defaults = SessionSettings.DEFAULTS;
        return new SessionSettings(
                options.get(ReplicationOptions.SESSION_TIMEOUT),
                options.get(ReplicationOptions.HEARTBEAT_INTERVAL),
                defaults.probeTimeoutMs(),
                defaults.findMs(),
                defaults.feedBytesMax(),
                2 * options.get(ReplicationOptions.ELECTION_TIMEOUT));
    }

    int brokerId() {
        return options.nodeId().value();
    }

    GroupLimits groupLimits(LiveOptions live) {
        return new GroupLimits(
                live.get(GroupOptions.MEMBERS_MAX),
                GroupLimits.DEFAULTS.groups(),
                live.get(GroupOptions.STATE_BYTES_MAX),
                live.get(GroupOptions.OFFSETS_RETENTION),
                new KafkaTimeouts(
                        options.get(GroupOptions.INITIAL_DELAY),
                        options.get(GroupOptions.SESSION_MIN),
                        options.get(GroupOptions.SESSION_MAX),
                        options.get(GroupOptions.CONSUMER_SESSION),
                        options.get(GroupOptions.CONSUMER_HEARTBEAT)),
                options.get(GroupOptions.CLASSIC_SIZE),
                options.get(GroupOptions.CONSUMER_SIZE),
                !live.isSet(GroupOptions.OFFSETS_RETENTION));
    }

    GatewaySettings gateway(NodeMemory memory) {
        long decompressedBytesMax = Math.min(
                RecordDecompressor.DEFAULT_LIMIT_BYTES, options.machine().heapBytes() / 8 / options.dataLoops());
        return new GatewaySettings(
                List.of(options.nodeAddress()),
                options.get(LimitOptions.GATEWAY_BYTES_MAX),
                memory.subscriberResponses(),
                (int) decompressedBytesMax);
    }
}
