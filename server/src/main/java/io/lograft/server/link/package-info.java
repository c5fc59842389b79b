/** What cluster links need of a real node: connections, threads, files and metrics. */
@NullMarked
package io.lograft.server.link;

import org.jspecify.annotations.NullMarked;
