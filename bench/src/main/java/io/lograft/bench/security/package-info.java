/** {@code bench/security}: the cost of ACLs and the accuracy of quotas. */
@NullMarked
package io.lograft.bench.security;

import org.jspecify.annotations.NullMarked;
