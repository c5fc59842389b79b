package io.lograft.server.options;

import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.OptionType;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.metadata.op.ConfigKey;
import io.lograft.metadata.op.DefaultConfigs;
import io.lograft.metadata.op.HeapLimits;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.proto.internal.v1.PublishOptionsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Cluster settings that a broker's options can set, as in Kafka's {@code server.properties}. */
@NullMarked
public final class ClusterOptions {
    private static final List<Option<String>> ALL =
            DefaultConfigs.ofFiles().stream().map(ClusterOptions::option).toList();

    static final OptionSection SECTION =
            new OptionSection("Topic defaults and cluster settings", List.<Option<?>>copyOf(ALL));

    private ClusterOptions() {}

    private static Option<String> option(ConfigKey key) {
        OptionType<String> type = OptionTypes.of(key.typeName(), key.type().allowed(), "", key::canonical);
        return Option.fixed(
                key.name(), type, key.defaultValue(), key.description() + " Must be the same on all brokers.");
    }

    static Map<String, String> valid(NodeOptions options) {
        return ALL.stream()
                .filter(option -> options.source(option).isPresent() && problem(options, option) == null)
                .collect(Collectors.toMap(Option::name, options::get));
    }

    private static @Nullable String problem(NodeOptions options, Option<String> option) {
        String value = options.get(option);
        String invalid =
                DefaultConfigs.ofFiles().get(ALL.indexOf(option)).type().problem(value);
        if (invalid != null) {
            return option.name() + "=" + value + " " + invalid;
        }
        int allowed = options.machine().batchBytesMax();
        return options.isBroker()
                        && option.name().equals(DefaultConfigs.MESSAGE_MAX_BYTES)
                        && Long.parseLong(value) > allowed
                ? BatchSizes.tooLargeForHeap(option.name(), Long.parseLong(value), "this node", allowed)
                : null;
    }

    static int minInsyncReplicas(NodeOptions options) {
        Option<String> option = ALL.stream()
                .filter(candidate -> candidate.name().equals("min.insync.replicas"))
                .findFirst()
                .orElseThrow();
        return Integer.parseInt(valid(options).getOrDefault(option.name(), option.defaultText()));
    }

    /** The values that cannot be honoured. */
    static List<String> problems(NodeOptions options) {
        List<String> problems = new ArrayList<>();
        for (Option<String> option : ALL) {
            String problem = problem(options, option);
            if (problem != null) {
                problems.add(options.source(option).map(OptionSource::where).orElse("default") + ": " + problem);
            }
        }
        return problems;
    }

    /** What the controller must know of these options. */
    public static PublishOptionsRequest published(NodeOptions options) {
        PublishOptionsRequest.Builder request = PublishOptionsRequest.newBuilder()
                .putAllSettings(valid(options))
                .putHeapLimits(HeapLimits.BATCH_BYTES, options.machine().batchBytesMax());
        long pools = options.memory().spareHeapBytes();
        for (Option<Long> pool : LiveOptions.POOLS) {
            request.putHeapLimits(pool.name(), options.get(pool));
            pools += options.get(pool);
        }
        return request.putHeapLimits(HeapLimits.POOLS_BYTES, pools).build();
    }
}
