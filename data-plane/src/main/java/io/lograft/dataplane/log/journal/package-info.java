/** A data directory's journal, through which small appends to many partitions share one sync. FORMAT.md specifies it. */
@NullMarked
package io.lograft.dataplane.log.journal;

import org.jspecify.annotations.NullMarked;
