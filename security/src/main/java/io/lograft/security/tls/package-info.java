/** Certificates and keys: reading, reloading, checking and issuing them. Reads and writes files. */
@NullMarked
package io.lograft.security.tls;

import org.jspecify.annotations.NullMarked;
