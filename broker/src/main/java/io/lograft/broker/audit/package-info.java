/** Log lines for administrative changes. */
@NullMarked
package io.lograft.broker.audit;

import org.jspecify.annotations.NullMarked;
