/** Describes queues from the state that their groups' coordinators have stored. */
@NullMarked
package io.lograft.features.queues.monitoring;

import org.jspecify.annotations.NullMarked;
