/** The parts of tiered storage that belong to no partition: the check of the store, backups of metadata and group offsets, and the restore. */
@NullMarked
package io.lograft.features.tiering.backup;

import org.jspecify.annotations.NullMarked;
