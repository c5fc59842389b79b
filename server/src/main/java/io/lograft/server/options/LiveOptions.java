package io.lograft.server.options;

import io.lograft.features.api.option.Option;
import io.lograft.features.api.option.OptionTypes;
import io.lograft.metadata.image.ClusterImage;
import io.lograft.metadata.op.NodeConfigs;
import io.lograft.proto.v1.ConfigEntry;
import io.lograft.proto.v1.ConfigSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The options of a running node. Those of {@link NodeConfigs} follow the metadata: what is set for this broker, else what is
 * set for the cluster, else what the node was started with. Values may be read from any thread; {@link #apply} is called on
 * the intake loop.
 */
public final class LiveOptions {
    private static final Logger LOG = LogManager.getLogger(LiveOptions.class);

    static final List<Option<Long>> POOLS = List.of(GroupOptions.STATE_BYTES_MAX, LimitOptions.IN_FLIGHT_BYTES_MAX);

    private final NodeOptions started;
    private final Runnable onChange;
    private volatile Map<String, Object> set;
    private Map<String, String> texts = Map.of();

    /** @param onChange called on the intake loop when a value has changed */
    public LiveOptions(NodeOptions started, Runnable onChange) {
        this.started = started;
        this.onChange = onChange;
        this.set = startedPools();
    }

    /** The value in force now. */
    @SuppressWarnings("unchecked")
    public <T> T get(Option<T> option) {
        Object live = set.get(option.name());
        return live == null ? started.get(option) : (T) live;
    }

    /** Whether an operator has chosen the value, in the metadata or for the node's start. */
    public boolean isSet(Option<?> option) {
        return set.containsKey(option.name()) || started.source(option).isPresent();
    }

    /** Takes over what the metadata says. */
    public void apply(ClusterImage image) {
        Map<String, String> now = new HashMap<>();
        NodeConfigs.ALL.forEach(key -> text(image, key.name()).ifPresent(text -> now.put(key.name(), text)));
        if (now.equals(texts)) {
            return;
        }
        texts = now;
        Map<String, Object> values = new HashMap<>();
        now.forEach((name, text) -> value(name, text).ifPresent(value -> values.put(name, value)));
        fitPools(values);
        set = Map.copyOf(values);
        LOG.info("Dynamically configured options: {}.", now.isEmpty() ? "none" : now);
        onChange.run();
    }

    private Map<String, Object> startedPools() {
        Map<String, Object> pools = new HashMap<>();
        POOLS.forEach(pool -> pools.put(pool.name(), started.get(pool)));
        return pools;
    }

    /** The controller refuses a value that does not fit, but it may have been set for a larger heap than this start has. */
    private void fitPools(Map<String, Object> values) {
        startedPools().forEach(values::putIfAbsent);
        long spare = started.memory().spareHeapBytes();
        for (Option<Long> pool : POOLS) {
            spare += Math.max(0, started.get(pool) - (Long) values.get(pool.name()));
        }
        for (Option<Long> pool : POOLS) {
            long wanted = (Long) values.get(pool.name());
            long bytes = Math.min(wanted, started.get(pool) + spare);
            spare -= Math.max(0, bytes - started.get(pool));
            values.put(pool.name(), bytes);
            if (bytes < wanted) {
                LOG.warn(
                        "{}={} does not fit into this node's heap; using {}. Lower it, or restart with it in the node's file or with a larger heap.",
                        pool.name(),
                        wanted,
                        bytes);
            }
        }
    }

    private Optional<String> text(ClusterImage image, String name) {
        String ofBroker = image.brokerConfigs(started.nodeId().value()).get(name);
        return Optional.ofNullable(
                ofBroker != null ? ofBroker : image.clusterConfigs().get(name));
    }

    /** Checked by the controller; which may be of another release. */
    private static Optional<Object> value(String name, String text) {
        Option<?> option = NodeOptions.TABLE.find(name).orElseThrow();
        try {
            return Optional.of(option.type().parse(text));
        } catch (IllegalArgumentException refused) {
            LOG.warn(
                    "{}={} {}, allowed is {}; this node keeps the value that it was started with.",
                    name,
                    text,
                    refused.getMessage(),
                    option.type().range());
            return Optional.empty();
        }
    }

    /** All options as the node was started, with their sources, by name. */
    public List<ConfigEntry> startedWith() {
        List<ConfigEntry> entries = new ArrayList<>();
        for (Option<?> option : NodeOptions.TABLE.options()) {
            if (ClusterOptions.SECTION.options().contains(option)) {
                continue; // The metadata has the value in force.
            }
            Optional<OptionSource> source = started.source(option);
            String byDefault = started.memory()
                    .defaultBytes(option)
                    .map(OptionTypes::shown)
                    .orElse(OptionTable.defaultShown(option));
            entries.add(ConfigEntry.newBuilder()
                    .setName(option.name())
                    .setValue(source.map(OptionSource::text).orElse(byDefault))
                    .setDefaultValue(byDefault)
                    .setSource(source.map(LiveOptions::place).orElse(ConfigSource.CONFIG_SOURCE_DEFAULT))
                    .setSourceDetail(source.map(OptionSource::where).orElse(""))
                    .setReadOnly(!option.dynamic())
                    .setDescription(option.description())
                    .build());
        }
        return entries;
    }

    /** As {@link #startedWith}, with typed values without units. */
    public List<ConfigEntry> plainlyStartedWith() {
        return PlainOptions.of(started, startedWith());
    }

    private static ConfigSource place(OptionSource source) {
        return switch (source.place()) {
            case FILE -> ConfigSource.CONFIG_SOURCE_FILE;
            case ENVIRONMENT -> ConfigSource.CONFIG_SOURCE_ENVIRONMENT;
            case COMMAND_LINE -> ConfigSource.CONFIG_SOURCE_COMMAND_LINE;
        };
    }
}
