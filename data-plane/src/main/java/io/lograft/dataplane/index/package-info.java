/**
 * What each replica derives from its log, and can rebuild from it: the message IDs of the window, and the key index. It reads the log only
 * through {@code ReplicaLog}, and knows nothing of roles or replication. See docs/design/conditional-append.md.
 */
@NullMarked
package io.lograft.dataplane.index;

import org.jspecify.annotations.NullMarked;
