/** The disk implementation of {@code LogStore} and {@code ReplicaLog}, assembled from the other log packages. */
package io.lograft.dataplane.log.store;
