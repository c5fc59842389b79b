/** A node's tiered storage: its object stores, threads and metrics. */
@NullMarked
package io.lograft.features.tiering.store;

import org.jspecify.annotations.NullMarked;
