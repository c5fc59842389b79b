/** SCRAM (RFC 5802, RFC 7677) on the JDK's primitives. Pure. */
@NullMarked
package io.lograft.security.scram;

import org.jspecify.annotations.NullMarked;
