/** A consume-transform-produce application for both clients, its journal, and the checker of its output. */
@NullMarked
package io.lograft.torture.transaction;

import org.jspecify.annotations.NullMarked;
