/** Faults during exactly-once processing. */
@NullMarked
package io.lograft.torture.scenario.transaction;

import org.jspecify.annotations.NullMarked;
