/** A node's tiered storage: its object stores, threads and metrics. */
@NullMarked
package io.lograft.server.tier;

import org.jspecify.annotations.NullMarked;
