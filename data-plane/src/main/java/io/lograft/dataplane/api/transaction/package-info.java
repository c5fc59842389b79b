/** What the broker and the transaction coordinator ask of each other. */
@NullMarked
package io.lograft.dataplane.api.transaction;

import org.jspecify.annotations.NullMarked;
