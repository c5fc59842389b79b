/** The open and aborted transactions of one log, derived from its batches. Uses only the file formats in {@code log.disk}. */
@NullMarked
package io.lograft.dataplane.log.transaction;

import org.jspecify.annotations.NullMarked;
