/** The schema registry's calls, and the validation of produced records. */
@NullMarked
package io.lograft.features.registry.calls;

import org.jspecify.annotations.NullMarked;
