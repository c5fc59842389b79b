package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.GroupSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The settings of consumer groups, with Kafka's default ranges. Pure. */
@NullMarked
final class GroupConfigs {
    /** With these two limits, all group settings fit one item of a snapshot. */
    private static final int GROUPS_MAX = 1_000;

    private static final int NAME_BYTES_MAX = 255;

    static final ConfigTable TABLE = new ConfigTable(
            "group",
            List.of(
                    new ConfigKey(
                            GroupSettings.SESSION_TIMEOUT,
                            "45000",
                            new ConfigType.Whole(45_000, 60_000, false),
                            "Session timeout of Kafka consumers with group.protocol=consumer."),
                    new ConfigKey(
                            GroupSettings.HEARTBEAT_INTERVAL,
                            "5000",
                            new ConfigType.Whole(5_000, 15_000, false),
                            "Heartbeat interval of Kafka consumers with group.protocol=consumer.")));

    private GroupConfigs() {}

    /** Whether the group may get settings. */
    static Outcome check(ClusterImage image, String group) {
        int bytes = group.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > NAME_BYTES_MAX) {
            return Outcome.of(
                    ErrorCode.INVALID_REQUEST, "the group name has " + bytes + " bytes; use 1.." + NAME_BYTES_MAX);
        }
        List<String> groups = GroupSettings.groups(image);
        return groups.size() < GROUPS_MAX || groups.contains(group)
                ? Outcome.DONE
                : Outcome.of(
                        ErrorCode.INVALID_CONFIG,
                        GROUPS_MAX + " groups have settings already; remove those of unused groups");
    }
}
