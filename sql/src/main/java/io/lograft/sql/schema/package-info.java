/** Streams and tables as data: their columns, types and formats. */
@NullMarked
package io.lograft.sql.schema;

import org.jspecify.annotations.NullMarked;
