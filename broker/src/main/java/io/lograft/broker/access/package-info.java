/** Enforces ACLs and quotas in the request chain. */
@NullMarked
package io.lograft.broker.access;

import org.jspecify.annotations.NullMarked;
