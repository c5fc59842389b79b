/** Parses schemas with their references, and frames records as Confluent's serializers do. Does no I/O of its own. */
@NullMarked
package io.lograft.schema;

import org.jspecify.annotations.NullMarked;
