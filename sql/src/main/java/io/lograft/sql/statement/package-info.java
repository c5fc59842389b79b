/** Executes statements, one class per kind, on the thread of their request. */
@NullMarked
package io.lograft.sql.statement;

import org.jspecify.annotations.NullMarked;
