/** Tiered storage. This package has its options, and opens real stores; {@code partition} and {@code backup} have the logic. */
@NullMarked
package io.lograft.features.tiering;

import org.jspecify.annotations.NullMarked;
