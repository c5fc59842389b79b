package io.lograft.features.api.option;

import java.util.Map;
import java.util.Optional;

/** The options with which a node was started. */
public interface Options {
    /** The value of an option that has a fixed default, or that sizes a memory pool. */
    <T> T get(Option<T> option);

    /** The value of an option whose default follows from others; empty if it is not set. */
    <T> Optional<T> find(Option<T> option);

    /** The defaults for topics and the cluster that are set among the options, by name. */
    Map<String, String> clusterSettings();
}
