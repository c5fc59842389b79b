/** Tiered storage: uploads, reads and deletes the records of partitions in an object store. See {@code docs/design/tiered-storage.md}. */
@NullMarked
package io.lograft.features.tiering.partition;

import org.jspecify.annotations.NullMarked;
