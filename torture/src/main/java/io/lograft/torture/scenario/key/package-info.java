/** Conditional appends and reads by key on real processes, and the check that their history is linearizable. */
@NullMarked
package io.lograft.torture.scenario.key;

import org.jspecify.annotations.NullMarked;
