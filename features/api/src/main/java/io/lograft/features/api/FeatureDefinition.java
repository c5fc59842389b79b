package io.lograft.features.api;

import io.lograft.features.api.monitoring.MetricGroup;
import io.lograft.features.api.option.MemoryShare;
import io.lograft.features.api.option.OptionSection;
import io.lograft.features.api.option.Options;
import java.util.List;

/** A feature, as far as it is known before a node exists. The reference pages are generated from it. */
public interface FeatureDefinition {
    /** The node options that it adds. */
    default List<OptionSection> options() {
        return List.of();
    }

    /** How those of its options that size a memory pool get their defaults. */
    default List<MemoryShare> memoryShares() {
        return List.of();
    }

    /** What is wrong with a broker's options taken together, as messages that say what to do. */
    default List<String> checkOptions(Options options) {
        return List.of();
    }

    default List<MetricGroup> metrics() {
        return List.of();
    }

    /** What it serves on the HTTP port. */
    default List<RestService> restServices() {
        return List.of();
    }

    /** Creates it for a real broker, with real threads, files and connections. This starts no thread, and does no I/O. */
    Feature create(NodeEnvironment node);
}
