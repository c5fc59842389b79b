/** A node's TLS, token checks and audit log. */
@NullMarked
package io.lograft.server.security;

import org.jspecify.annotations.NullMarked;
