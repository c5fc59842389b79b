/** JSON Schema and its records. */
@NullMarked
package io.lograft.schema.json;

import org.jspecify.annotations.NullMarked;
