/** The schema registry of Connect's converters and of the SQL server. */
@NullMarked
package io.lograft.service.schema;

import org.jspecify.annotations.NullMarked;
