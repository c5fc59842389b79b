/** The entries of a key index, in memory and in files. It knows nothing of the log that they describe. */
@NullMarked
package io.lograft.dataplane.log.keys;

import org.jspecify.annotations.NullMarked;
