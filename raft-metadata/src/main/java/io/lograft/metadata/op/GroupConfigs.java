package io.lograft.metadata.op;

import io.lograft.base.ErrorCode;
import io.lograft.base.text.Values;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.image.GroupSettings;
import io.lograft.metadata.image.QueueSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The settings of consumer groups, with Kafka's default ranges. Pure. */
@NullMarked
final class GroupConfigs {
    /** With these limits, all group settings fit one item of a snapshot. */
    private static final int GROUPS_MAX = 1_000;

    private static final int NAME_BYTES_MAX = 255;
    private static final int BYTES_MAX = 2 << 20;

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
                                    "Heartbeat interval of Kafka consumers with group.protocol=consumer.")))
            .with(QueueConfigs.GROUP);

    private GroupConfigs() {}

    /** Whether the group may get these settings. */
    static Outcome check(ClusterImage image, String group, Map<String, String> settings) {
        int bytes = group.getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > NAME_BYTES_MAX) {
            return Outcome.of(
                    ErrorCode.INVALID_REQUEST, "the group name has " + bytes + " bytes; use 1.." + NAME_BYTES_MAX);
        }
        // The topic may be created, and give its consent, later.
        Optional<String> compacted = Optional.ofNullable(settings.get(QueueSettings.DEAD_LETTER_TOPIC))
                .map(name -> image.topic(Values.strip(name)))
                .flatMap(QueueSettings::compactionProblem);
        if (compacted.isPresent()) {
            return Outcome.of(ErrorCode.INVALID_CONFIG, compacted.get());
        }
        long stored = image.clusterConfigs().entrySet().stream()
                .filter(setting -> setting.getKey().startsWith(GroupSettings.PREFIX))
                .mapToLong(setting -> setting.getKey().getBytes(StandardCharsets.UTF_8).length
                        + setting.getValue().length())
                .sum();
        if (stored > BYTES_MAX && !GroupSettings.of(image, group).keySet().containsAll(settings.keySet())) {
            return Outcome.of(
                    ErrorCode.INVALID_CONFIG,
                    "the settings of groups take " + stored + " bytes, and the limit is " + BYTES_MAX
                            + "; remove those of unused groups");
        }
        List<String> groups = GroupSettings.groups(image);
        return groups.size() < GROUPS_MAX || groups.contains(group)
                ? Outcome.DONE
                : Outcome.of(
                        ErrorCode.INVALID_CONFIG,
                        GROUPS_MAX + " groups have settings already; remove those of unused groups");
    }
}
