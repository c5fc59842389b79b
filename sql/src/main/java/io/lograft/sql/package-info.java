/** The SQL server's settings and wiring. */
@NullMarked
package io.lograft.sql;

import org.jspecify.annotations.NullMarked;
