/** Carries requests to the coordinator of a group or a transaction, or to the leader of a partition, on this node or another. */
@NullMarked
package io.lograft.broker.coordinator;

import org.jspecify.annotations.NullMarked;
