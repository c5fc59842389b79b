/**
 * The problems that only a broker knows of, for {@code lograft cluster health} and the console. Each class turns the figures of one part
 * of the node into findings. None of them does I/O, or waits for another thread.
 */
@NullMarked
package io.lograft.server.health;

import org.jspecify.annotations.NullMarked;
