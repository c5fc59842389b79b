/** What the three schema languages have in common. */
@NullMarked
package io.lograft.schema.model;

import org.jspecify.annotations.NullMarked;
