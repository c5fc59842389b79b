package io.lograft.console.api;

import io.lograft.base.Address;
import io.lograft.base.Net;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The cluster as one user may see it. */
public interface Access {
    /** Stands for this node's client port in {@link #net}. */
    Address LOCAL = new Address("localhost", 1);

    /** Makes calls with the user's rights. */
    Net net();

    /** Where a client over {@link #net} starts. */
    Address bootstrap();

    boolean mayDescribeCluster();

    /** The counters of the brokers that answer. The caller must have checked {@link #mayDescribeCluster}. */
    CompletableFuture<List<Traffic>> traffic();

    /** A broker's totals since its start, without replication. */
    record Traffic(int broker, long producedBytes, long producedRecords, long fetchedBytes, long fetchedRecords) {}
}
