/** ShareFetch and ShareAcknowledge (KIP-932), on the broker's share sessions. */
@NullMarked
package io.lograft.features.queues.kafka;

import org.jspecify.annotations.NullMarked;
