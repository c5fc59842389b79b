/** What the caller of a statement, and the owner of a persistent query, may do on a secure cluster. */
@NullMarked
package io.lograft.sql.access;

import org.jspecify.annotations.NullMarked;
