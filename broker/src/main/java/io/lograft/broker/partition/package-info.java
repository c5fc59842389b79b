/** Requests to partition leaders, and producer IDs. */
@NullMarked
package io.lograft.broker.partition;

import org.jspecify.annotations.NullMarked;
