/** Certificates and ACLs for the secure clusters of benchmarks and fault scenarios. */
@NullMarked
package io.lograft.testkit.tls;

import org.jspecify.annotations.NullMarked;
