/**
 * Builds a broker and a controller over the interfaces of {@code base}. The real node, the simulated node and the warm-up all use it, so it
 * may not touch threads, clocks, files or sockets itself.
 */
@NullMarked
package io.lograft.server.assembly;

import org.jspecify.annotations.NullMarked;
