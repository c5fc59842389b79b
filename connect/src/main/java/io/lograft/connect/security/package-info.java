/** A worker on a secure cluster: HTTPS, logins and rights for its REST API, and the security settings of its connectors. */
@NullMarked
package io.lograft.connect.security;

import org.jspecify.annotations.NullMarked;
