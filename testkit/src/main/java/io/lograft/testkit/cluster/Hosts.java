package io.lograft.testkit.cluster;

import java.io.Closeable;
import java.io.IOException;

/** The hosts of a cluster's nodes; closed once these have ended. */
public interface Hosts extends Closeable {
    /** All nodes share this machine's loopback address. */
    Hosts LOOPBACK = id -> Loopback.HOST;

    /** The host of the node with this id; always the same. */
    Host of(int id) throws IOException;

    @Override
    default void close() throws IOException {}
}
