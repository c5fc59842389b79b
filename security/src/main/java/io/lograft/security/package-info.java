/** How a client secures its connections and logs in. */
@NullMarked
package io.lograft.security;

import org.jspecify.annotations.NullMarked;
