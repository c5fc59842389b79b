package io.lograft.server.options;

import static io.lograft.features.api.option.Option.fixed;

import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionTypes;
import java.util.List;

/** What the metrics page shows. */
public final class MetricsOptions {
    public static final Option<Integer> TOPICS_MAX = fixed(
            "metrics.topics.max",
            OptionTypes.integer(0, 100_000),
            "1000",
            "Maximum number of topics with per-topic metrics (ten series each), in name order.");
    public static final Option<Boolean> PARTITIONS = fixed(
            "metrics.partitions",
            OptionTypes.bool(),
            "false",
            "Also export per-partition metrics for these topics (up to four series each).");

    static final OptionSection SECTION = new OptionSection("Metrics", List.of(TOPICS_MAX, PARTITIONS));

    private MetricsOptions() {}
}
