/** Cluster links. This package connects them to real threads, files and sockets; {@code copy} has the logic. */
@NullMarked
package io.lograft.features.links;

import org.jspecify.annotations.NullMarked;
