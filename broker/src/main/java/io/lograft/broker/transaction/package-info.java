/** Requests about transactions, and the routing of their steps between nodes. */
@NullMarked
package io.lograft.broker.transaction;

import org.jspecify.annotations.NullMarked;
