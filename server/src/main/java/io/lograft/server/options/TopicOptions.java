package io.lograft.server.options;

import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.metadata.op.Limits;
import io.lograft.metadata.op.TopicDefaults;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Defaults for the topics that Kafka clients create through this node. */
@NullMarked
public final class TopicOptions {
    private static final String OVERRIDDEN = " The cluster setting of the same name overrides it.";

    private static final Option<Boolean> AUTO_CREATE = Option.fixed(
            "auto.create.topics.enable",
            OptionTypes.bool(),
            "true",
            "Create a topic when a Kafka client first uses it." + OVERRIDDEN);
    private static final Option<Integer> PARTITIONS = Option.fixed(
            "num.partitions",
            OptionTypes.integer(1, Limits.TOPIC_PARTITIONS_MAX),
            "1",
            "Default partition count for topics that Kafka clients create." + OVERRIDDEN);
    private static final Option<Integer> REPLICATION_FACTOR = Option.fixed(
            "default.replication.factor",
            OptionTypes.integer(-1, 100),
            "-1",
            "Default replication factor for topics that Kafka clients create; below 1 means 3, or the number of registered brokers if lower."
                    + OVERRIDDEN);

    static final OptionSection SECTION =
            new OptionSection("Topics of Kafka clients", List.of(AUTO_CREATE, PARTITIONS, REPLICATION_FACTOR));

    private TopicOptions() {}

    public static TopicDefaults defaults(NodeOptions options) {
        return new TopicDefaults(options.get(AUTO_CREATE), options.get(PARTITIONS), options.get(REPLICATION_FACTOR));
    }
}
