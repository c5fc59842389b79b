/** The schema registry's operations and queries. They never parse a schema, and throw LograftException to refuse. Pure. */
@NullMarked
package io.lograft.metadata.schema;

import org.jspecify.annotations.NullMarked;
