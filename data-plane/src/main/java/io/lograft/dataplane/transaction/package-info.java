/** The transaction coordinator: a state machine on {@code __transaction_state}, its pure operations, and the writing of markers. */
@NullMarked
package io.lograft.dataplane.transaction;

import org.jspecify.annotations.NullMarked;
