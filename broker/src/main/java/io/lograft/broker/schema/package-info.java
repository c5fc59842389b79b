/** The schema registry's calls, and the validation of produced records. */
@NullMarked
package io.lograft.broker.schema;

import org.jspecify.annotations.NullMarked;
