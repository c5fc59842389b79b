/** This node's view of the cluster metadata, and its access to the active controller. */
@NullMarked
package io.lograft.broker.metadata;

import org.jspecify.annotations.NullMarked;
