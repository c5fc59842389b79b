package io.lograft.features.api;

import io.lograft.base.CallType;
import io.lograft.base.StreamType;
import io.lograft.dataplane.replica.ReplicaExtension;
import java.util.List;

/**
 * A feature of one broker. It reaches time, threads and the network only through its host and the arguments of its constructor, so the same
 * class runs in the simulator.
 */
public interface Feature {
    /** The calls that it will serve on the node port. That port opens earlier, and asks callers to retry until the feature is installed. */
    default List<CallType<?, ?>> nodePortCalls() {
        return List.of();
    }

    /** As {@link #nodePortCalls}, for streams. */
    default List<StreamType<?, ?>> nodePortStreams() {
        return List.of();
    }

    /** What it does for each replica. */
    default List<ReplicaExtension.Factory> replicaExtensions() {
        return List.of();
    }

    /** Registers its calls, metrics, health checks and watchers, and starts its work. Called once, after the logs are recovered. */
    void install(FeatureHost host);

    /** The broker is about to hand over its leaderships. Must not block. */
    default void beginShutdown() {}

    /** The broker's replicas are closed. Also called if the feature was never installed. Must not block. */
    default void close() {}
}
