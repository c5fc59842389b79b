/** Avro schemas and records. */
@NullMarked
package io.lograft.schema.avro;

import org.jspecify.annotations.NullMarked;
