/** {@code bench/schemas}: the schema registry's lookups, and the cost of validating records. */
@NullMarked
package io.lograft.bench.schema;

import org.jspecify.annotations.NullMarked;
