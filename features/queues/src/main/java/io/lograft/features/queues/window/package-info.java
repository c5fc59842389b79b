/** The unfinished records of one queue in one partition, and their stored form. Pure: no threads, no I/O, no clock. */
@NullMarked
package io.lograft.features.queues.window;

import org.jspecify.annotations.NullMarked;
