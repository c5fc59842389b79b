/** Crowds of clients that together ask for far more memory than a node has. Uses the public client and gRPC stubs. */
@NullMarked
package io.lograft.torture.overload;

import org.jspecify.annotations.NullMarked;
