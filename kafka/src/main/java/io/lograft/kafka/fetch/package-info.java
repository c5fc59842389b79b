/** Fetch: long polls and sessions. */
@NullMarked
package io.lograft.kafka.fetch;

import org.jspecify.annotations.NullMarked;
