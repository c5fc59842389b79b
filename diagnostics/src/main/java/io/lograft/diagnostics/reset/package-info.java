/** Plans a reset of a consumer group's offsets. Uses only the public client, changes nothing, and never blocks. */
@NullMarked
package io.lograft.diagnostics.reset;

import org.jspecify.annotations.NullMarked;
