/** Reports the limits at which a node refuses clients. It observes the ports and the data plane, and enforces nothing. */
@NullMarked
package io.lograft.server.limit;

import org.jspecify.annotations.NullMarked;
