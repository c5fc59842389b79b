package io.lograft.server.options;

import io.lograft.metadata.op.ConfigKey;
import io.lograft.metadata.op.DefaultConfigs;
import io.lograft.metadata.op.HeapLimits;
import io.lograft.proto.batch.BatchSizes;
import io.lograft.proto.internal.v1.PublishOptionsRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Cluster settings that a broker's options can set, as in Kafka's {@code server.properties}. */
@NullMarked
public final class ClusterOptions {
    private static final List<Option<String>> ALL =
            DefaultConfigs.ofFiles().stream().map(ClusterOptions::option).toList();

    static final OptionSection SECTION =
            new OptionSection("Topic defaults and cluster settings", List.<Option<?>>copyOf(ALL));

    private ClusterOptions() {}

    private static Option<String> option(ConfigKey key) {
        OptionType<String> type = OptionTypes.of(key.typeName(), key.type().allowed(), "", text -> {
            String value = key.canonical(text);
            if (key.type().problem(value) != null) {
                throw new IllegalArgumentException("is not valid");
            }
            return value;
        });
        return Option.fixed(
                key.name(), type, key.defaultValue(), key.description() + " Must be the same on all brokers.");
    }

    private static Map<String, String> written(NodeOptions options) {
        return ALL.stream()
                .filter(option -> options.source(option).isPresent())
                .collect(Collectors.toMap(Option::name, options::get));
    }

    static void check(NodeOptions options, List<String> problems) {
        long wanted = Long.parseLong(written(options).getOrDefault(DefaultConfigs.MESSAGE_MAX_BYTES, "0"));
        int allowed = options.machine().batchBytesMax();
        if (wanted > allowed) {
            problems.add(BatchSizes.tooLargeForHeap(DefaultConfigs.MESSAGE_MAX_BYTES, wanted, "this node", allowed));
        }
    }

    /** What the controller must know of these options. */
    public static PublishOptionsRequest published(NodeOptions options) {
        PublishOptionsRequest.Builder request = PublishOptionsRequest.newBuilder()
                .putAllSettings(written(options))
                .putHeapLimits(HeapLimits.BATCH_BYTES, options.machine().batchBytesMax());
        long pools = options.memory().spareHeapBytes();
        for (Option<Long> pool : LiveOptions.POOLS) {
            request.putHeapLimits(pool.name(), options.get(pool));
            pools += options.get(pool);
        }
        return request.putHeapLimits(HeapLimits.POOLS_BYTES, pools).build();
    }
}
