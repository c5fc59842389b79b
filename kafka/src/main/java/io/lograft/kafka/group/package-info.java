/** Consumer groups: membership in both protocols, offsets and administration. */
@NullMarked
package io.lograft.kafka.group;

import org.jspecify.annotations.NullMarked;
