/**
 * The regular expressions of ECMA-262, matched within a budget of steps. RE2 lacks lookaround, and the backtracking engines of
 * other libraries can neither count their steps nor avoid exponential time.
 */
@NullMarked
package io.lograft.schema.pattern;

import org.jspecify.annotations.NullMarked;
