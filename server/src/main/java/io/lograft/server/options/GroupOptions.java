package io.lograft.server.options;

import static io.lograft.server.options.Option.fixed;
import static io.lograft.server.options.Option.liveInteger;
import static io.lograft.server.options.Option.liveMillis;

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
            "Export consumer group lag per partition as well as per topic.");

    static final OptionSection SECTION = new OptionSection(
            "Consumer groups", List.of(OFFSETS_RETENTION, MEMBERS_MAX, STATE_BYTES_MAX, LAGS_MAX, LAG_OF_PARTITIONS));

    private GroupOptions() {}
}
