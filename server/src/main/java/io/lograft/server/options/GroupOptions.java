package io.lograft.server.options;

import static io.lograft.features.api.option.Option.fixed;
import static io.lograft.features.api.option.Option.liveInteger;
import static io.lograft.features.api.option.Option.liveMillis;

import io.lograft.dataplane.api.group.KafkaTimeouts;
import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.metadata.op.NodeConfigs;
import java.util.List;

/** Consumer groups that one node coordinates. */
public final class GroupOptions {
    public static final Option<Long> OFFSETS_RETENTION = liveMillis(NodeConfigs.OFFSETS_RETENTION);
    public static final Option<Integer> MEMBERS_MAX = liveInteger(NodeConfigs.GROUP_MEMBERS_MAX);
    public static final Option<Long> STATE_BYTES_MAX = Option.livePool(NodeConfigs.GROUP_STATE_BYTES_MAX);
    public static final Option<Integer> LAGS_MAX = liveInteger(NodeConfigs.GROUP_LAG_SERIES_MAX);
    public static final Option<Boolean> LAG_OF_PARTITIONS = fixed(
            "group.lag.partitions",
            OptionTypes.bool(),
            "false",
            "Export consumer group lag per partition instead of per topic.");
    public static final Option<Long> INITIAL_DELAY = fixed(
            "group.initial.rebalance.delay.ms",
            OptionTypes.millis(0, 3_600_000),
            Long.toString(KafkaTimeouts.DEFAULTS.initialDelayMs()),
            "How long the first rebalance of a classic Kafka group waits for more members.");
    public static final Option<Integer> CLASSIC_SIZE = fixed(
            "group.max.size",
            OptionTypes.integer(1, Integer.MAX_VALUE),
            "2147483647",
            "Maximum members of a classic Kafka group; group.members.max applies too.");
    public static final Option<Integer> CONSUMER_SIZE = fixed(
            "group.consumer.max.size",
            OptionTypes.integer(1, Integer.MAX_VALUE),
            "2147483647",
            "Kafka consumers cannot join any other group of this size; group.members.max applies too.");
    public static final Option<Long> SESSION_MIN = fixed(
            "group.min.session.timeout.ms",
            OptionTypes.millis(1, Integer.MAX_VALUE),
            Long.toString(KafkaTimeouts.DEFAULTS.sessionMinMs()),
            "Lowest session timeout that a classic Kafka member may request.");
    public static final Option<Long> SESSION_MAX = fixed(
            "group.max.session.timeout.ms",
            OptionTypes.millis(1, Integer.MAX_VALUE),
            Long.toString(KafkaTimeouts.DEFAULTS.sessionMaxMs()),
            "Highest session timeout that a classic Kafka member may request.");
    public static final Option<Long> CONSUMER_SESSION = fixed(
            "group.consumer.session.timeout.ms",
            OptionTypes.millis(1_000, 3_600_000),
            Long.toString(KafkaTimeouts.DEFAULTS.consumerSessionMs()),
            "Session timeout of Kafka consumers with group.protocol=consumer.");
    public static final Option<Long> CONSUMER_HEARTBEAT = fixed(
            "group.consumer.heartbeat.interval.ms",
            OptionTypes.millis(10, 3_600_000),
            Long.toString(KafkaTimeouts.DEFAULTS.consumerHeartbeatMs()),
            "Heartbeat interval of Kafka consumers with group.protocol=consumer; capped at a third of their session timeout.");

    static final OptionSection SECTION = new OptionSection(
            "Consumer groups",
            List.of(
                    OFFSETS_RETENTION,
                    MEMBERS_MAX,
                    STATE_BYTES_MAX,
                    LAGS_MAX,
                    LAG_OF_PARTITIONS,
                    INITIAL_DELAY,
                    CLASSIC_SIZE,
                    CONSUMER_SIZE,
                    SESSION_MIN,
                    SESSION_MAX,
                    CONSUMER_SESSION,
                    CONSUMER_HEARTBEAT));

    private GroupOptions() {}
}
