/** Certificates and ACLs for the secure clusters of benchmarks and fault scenarios. */
@NullMarked
package io.lograft.bench.tls;

import org.jspecify.annotations.NullMarked;
