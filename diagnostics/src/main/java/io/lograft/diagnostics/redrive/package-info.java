/** Returns a queue's dead letters to their topics. Uses only the public client, and blocks the calling thread. */
@NullMarked
package io.lograft.diagnostics.redrive;

import org.jspecify.annotations.NullMarked;
